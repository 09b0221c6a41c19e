package dev.kaptan.cli.engine;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.helpers.net.Ipv4Cidr;

import java.nio.file.Path;

/** The container engine that all nodes of a standalone cluster use. */
public sealed interface NodeEngine {

    /** Returns the cluster's Pod CIDR. */
    Ipv4Cidr podRange();

    /** Returns the range from which Nodes get their Pod CIDRs. */
    default Ipv4Cidr nodeRanges() {
        return podRange();
    }

    /**
     * A Docker engine. All clusters that use it share one Docker network.
     *
     * @param host for example {@code unix:///var/run/docker.sock}
     */
    record Docker(String host) implements NodeEngine {

        public static final Path DEFAULT_SOCKET = Path.of("/var/run/docker.sock");
        public static final String DEFAULT_HOST = "unix://" + DEFAULT_SOCKET;
        static final Ipv4Cidr POD_RANGE = Ipv4Cidr.parseSubnet("10.244.0.0/16");

        /** Returns whether this is the default socket and no engine is listening on it. */
        public boolean isMissing() {
            return host.equals(DEFAULT_HOST) && !isLocal();
        }

        /** Returns whether the engine is currently running on this host. */
        boolean isLocal() {
            return host.startsWith("unix://")
                    && EngineSelector.acceptsConnections(
                            Path.of(host.substring("unix://".length())));
        }

        @Override
        public Ipv4Cidr podRange() {
            return POD_RANGE;
        }
    }

    /** A simulated engine, which reports containers as running without starting them. */
    record Simulated() implements NodeEngine {

        @Override
        public Ipv4Cidr podRange() {
            return Docker.POD_RANGE;
        }

        /** Nothing is routed, so the range can be large enough for 1,024 Nodes. */
        @Override
        public Ipv4Cidr nodeRanges() {
            return Ipv4Cidr.parseSubnet(SimulatedNodes.POD_RANGE);
        }
    }

    /** The embedded containerd, which Kaptan installs in a directory and runs itself. */
    record Embedded(Path directory, Ipv4Cidr podRange) implements NodeEngine {}
}
