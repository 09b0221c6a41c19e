package dev.kaptan.runtime.docker;

import static java.util.Objects.requireNonNull;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.docker.network.NetworkSettings;
import dev.kaptan.runtime.http.EngineAddress;

import java.time.Duration;

/**
 * Settings of the Docker runtime.
 *
 * @param node the node that owns the sandboxes and containers; several nodes may share an engine
 * @param callTimeout the time after which an unresponsive engine counts as unavailable
 * @param concurrentCalls the limit on concurrent calls
 * @param concurrentStarts the limit on concurrent container starts
 */
public record DockerSettings(
        String node,
        EngineAddress engine,
        NetworkSettings network,
        LogRotation logs,
        Duration callTimeout,
        int concurrentCalls,
        int concurrentStarts) {

    /** Where a Docker engine listens by default, also as seen from a container that mounts it. */
    public static final String DEFAULT_SOCKET = "/var/run/docker.sock";

    public static final String DEFAULT_HOST = "unix://" + DEFAULT_SOCKET;

    public DockerSettings {
        if (node.isBlank()) {
            throw new UserException("node must not be blank");
        }
        requireNonNull(engine, "engine");
        requireNonNull(network, "network");
        requireNonNull(logs, "logs");
        if (callTimeout.isNegative() || callTimeout.isZero()) {
            throw new UserException("callTimeout must be positive, is " + callTimeout);
        }
        if (concurrentCalls < 1) {
            throw new UserException("concurrentCalls must be positive, is " + concurrentCalls);
        }
        if (concurrentStarts < 1) {
            throw new UserException("concurrentStarts must be positive, is " + concurrentStarts);
        }
    }

    /**
     * Returns the default settings, with a network that all nodes on the engine share.
     *
     * @param dockerHost {@code unix:///path} or {@code tcp://host:port}
     */
    public static DockerSettings of(
            String node, String dockerHost, String network, String clusterCidr) {
        return new DockerSettings(
                node,
                new EngineAddress(dockerHost),
                new NetworkSettings.SharedNetwork(network, PodCidrs.parse(clusterCidr)),
                LogRotation.kubeletDefaults(),
                Duration.ofSeconds(60),
                16,
                4);
    }

    /** Returns a copy with other log rotation settings. */
    public DockerSettings with(LogRotation other) {
        return new DockerSettings(
                node, engine, network, other, callTimeout, concurrentCalls, concurrentStarts);
    }
}
