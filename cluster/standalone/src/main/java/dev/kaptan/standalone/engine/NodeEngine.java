package dev.kaptan.standalone.engine;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.cri.CriRuntime;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/** The container engine that all nodes of a standalone cluster use. */
public sealed interface NodeEngine {

    /** Returns the cluster's Pod CIDR. */
    IpPrefix podRange();

    /**
     * Connects to the engine as one of its nodes; returns null for simulated nodes.
     *
     * @param nodeDirectory the node's directory, which has the node's name
     */
    default @Nullable ContainerRuntime connect(Path nodeDirectory) {
        var node = nodeDirectory.getFileName().toString();
        return switch (this) {
            case Simulated _ -> null;
            case Docker docker ->
                    DockerRuntime.of(
                            DockerSettings.of(
                                    node, docker.host(), docker.network(), podRange().toString()));
            case Embedded embedded ->
                    CriRuntime.connect(
                            EmbeddedEngine.client(
                                    embedded.directory(),
                                    node,
                                    nodeDirectory.resolve("logs"),
                                    podRange().toString(),
                                    true));
        };
    }

    /** Returns false if the engine is on this host and does not accept connections. */
    default boolean mayBeRunning() {
        return switch (this) {
            case Simulated _ -> true;
            case Docker docker -> !docker.host().startsWith("unix://") || docker.isLocal();
            case Embedded embedded -> EmbeddedEngine.isRunning(embedded.directory());
        };
    }

    /**
     * A Docker engine. Clusters with the same Pod CIDR share one Docker network.
     *
     * @param host for example {@code unix:///var/run/docker.sock}
     */
    record Docker(String host, IpPrefix podRange) implements NodeEngine {

        public static final IpPrefix POD_RANGE = IpPrefix.parseSubnet("10.244.0.0/16");
        public static final String SHARED_NETWORK = "kaptan";

        public Docker(String host) {
            this(host, POD_RANGE);
        }

        /** Returns the name of the Docker network for the Pods. */
        public String network() {
            return podRange.equals(POD_RANGE)
                    ? SHARED_NETWORK
                    : SHARED_NETWORK + "-" + podRange.toString().replace('/', '-');
        }

        /** Returns whether this is the default socket and no engine is listening on it. */
        public boolean isMissing() {
            return host.equals(DockerSettings.DEFAULT_HOST) && !isLocal();
        }

        /** Returns whether the engine is currently running on this host. */
        boolean isLocal() {
            return host.startsWith("unix://")
                    && EngineSelector.acceptsConnections(
                            Path.of(host.substring("unix://".length())));
        }
    }

    /** A simulated engine, which reports containers as running without starting them. */
    record Simulated() implements NodeEngine {

        @Override
        public IpPrefix podRange() {
            return Docker.POD_RANGE;
        }
    }

    /** The embedded containerd, which Kaptan installs in a directory and runs itself. */
    record Embedded(Path directory, IpPrefix podRange) implements NodeEngine {}
}
