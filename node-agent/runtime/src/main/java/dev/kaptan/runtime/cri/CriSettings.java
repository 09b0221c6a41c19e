package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.cri.network.CniSettings;
import static java.util.Objects.requireNonNull;


import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;

/**
 * @param node whose sandboxes and containers these are: several nodes may share an engine
 * @param socket the engine's unix-domain socket
 * @param runtimeHandler as a RuntimeClass names it; null for the engine's default
 * @param logDirectory where the logs of containers are kept; the engine must see it under the same
 *     path
 * @param cgroup that holds the groups of all containers; null for the engine's choice
 * @param callTimeout after which an engine that does not answer counts as unavailable
 * @param concurrentStarts more sandboxes and containers wait to be started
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

    /** The usual ones. */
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
                LogRotation.kubelets(),
                null,
                Duration.ofSeconds(60),
                4);
    }

    /** The same, with logs kept otherwise. */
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

    /** The same, with the groups of containers below one of the user's own. */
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
