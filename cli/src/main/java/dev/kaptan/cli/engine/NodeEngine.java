package dev.kaptan.cli.engine;

import dev.kaptan.runtime.address.Cidr;

import java.nio.file.Path;

/** The container engine that all nodes of a standalone cluster use. */
public sealed interface NodeEngine {

    /** The range of all Pods. */
    Cidr podRange();

    /**
     * A Docker engine of the machine; clusters on it share a network.
     *
     * @param host for example {@code unix:///var/run/docker.sock}
     */
    record Docker(String host) implements NodeEngine {

        static final String DEFAULT_HOST = "unix:///var/run/docker.sock";
        static final Cidr POD_RANGE = Cidr.parse("10.244.0.0/16");

        /** Whether it is only what is left where nothing was named and no engine answers. */
        public boolean isMissing() {
            return host.equals(DEFAULT_HOST)
                    && !EngineSelector.answers(Path.of(host.substring("unix://".length())));
        }

        /** Whether it runs on this host now. */
        boolean isLocal() {
            return host.startsWith("unix://")
                    && EngineSelector.answers(Path.of(host.substring("unix://".length())));
        }

        @Override
        public Cidr podRange() {
            return POD_RANGE;
        }
    }

    /** None: containers only seem to run. */
    record Simulated() implements NodeEngine {

        @Override
        public Cidr podRange() {
            return Docker.POD_RANGE;
        }
    }

    /** One that Kaptan brings and runs below a directory. */
    record Embedded(Path directory, Cidr podRange) implements NodeEngine {}
}
