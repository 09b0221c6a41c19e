package dev.kaptan.runtime.cri;

import static java.util.Objects.requireNonNull;

import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.cri.network.CniSettings;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings of the CRI runtime.
 *
 * @param node the node that owns the sandboxes and containers; several nodes may share an engine
 * @param socket the engine's Unix domain socket
 * @param runtimeHandler the handler name as in a RuntimeClass; null for the engine's default
 * @param logDirectory the directory for container logs; the engine must see it at the same path
 * @param cgroup the parent cgroup of all containers; null for the engine's default
 * @param callTimeout the time after which an unresponsive engine counts as unavailable
 * @param concurrentStarts the limit on concurrent starts of sandboxes and containers
 */
public record CriSettings(
        String node,
        Path socket,
        @Nullable String runtimeHandler,
        Path logDirectory,
        CniSettings network,
        LogRotation logs,
        @Nullable String cgroup,
        Duration callTimeout,
        int concurrentStarts) {

    public CriSettings {
        if (node.isBlank()) {
            throw new IllegalArgumentException("node must not be blank");
        }
        if (!socket.isAbsolute()) {
            throw new IllegalArgumentException("socket must be an absolute path, is " + socket);
        }
        if (!logDirectory.isAbsolute()) {
            throw new IllegalArgumentException(
                    "logDirectory must be an absolute path, is " + logDirectory);
        }
        requireNonNull(network, "network");
        requireNonNull(logs, "logs");
        if (callTimeout.isNegative() || callTimeout.isZero()) {
            throw new IllegalArgumentException("callTimeout must be positive, is " + callTimeout);
        }
        if (concurrentStarts < 1) {
            throw new IllegalArgumentException(
                    "concurrentStarts must be positive, is " + concurrentStarts);
        }
    }

    /** Returns the default settings. */
    public static CriSettings of(
            String node,
            Path socket,
            @Nullable String runtimeHandler,
            Path logDirectory,
            CniSettings network) {
        return new CriSettings(
                node,
                socket,
                runtimeHandler,
                logDirectory,
                network,
                LogRotation.kubeletDefaults(),
                null,
                Duration.ofSeconds(60),
                4);
    }

    /** Returns what the host allows the engine, which may have changed with its last start. */
    HostCapabilities host() {
        return HostCapabilities.recordedFor(socket);
    }

    /** Returns whether each node of the engine has its own network stack and hostname. */
    boolean hasSeparateNodes() {
        return network instanceof CniSettings.Bridge bridge && bridge.nodeBridge() != null;
    }

    /** Returns a copy with other log rotation settings. */
    public CriSettings with(LogRotation other) {
        return new CriSettings(
                node,
                socket,
                runtimeHandler,
                logDirectory,
                network,
                other,
                cgroup,
                callTimeout,
                concurrentStarts);
    }

    /** Returns a copy with a custom parent cgroup for containers. */
    public CriSettings withCgroup(String other) {
        return new CriSettings(
                node,
                socket,
                runtimeHandler,
                logDirectory,
                network,
                logs,
                other,
                callTimeout,
                concurrentStarts);
    }
}
