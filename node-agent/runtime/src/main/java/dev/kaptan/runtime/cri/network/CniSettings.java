package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.address.Cidr;
import static java.util.Objects.requireNonNull;


import java.nio.file.Path;

/** Selects the configuration of the sandboxes' network. */
public sealed interface CniSettings {

    /**
     * This node: a bridge that all nodes on the engine share, each with a part of its addresses.
     *
     * @param configDirectory {@code cni_conf_dir} of the node's runtime handler, for this node
     *     alone
     * @param addressDirectory where the addresses in use are noted
     * @param bridge name of the host's interface, made by the first sandbox
     * @param clusterCidr the bridge's subnet; its first address is the host's
     * @param iptables the program, which is found by its name where that is all there is
     */
    record Bridge(
            Path configDirectory,
            Path addressDirectory,
            String bridge,
            Cidr clusterCidr,
            Path iptables)
            implements CniSettings {

        /** With the host's own iptables. */
        public Bridge(
                Path configDirectory, Path addressDirectory, String bridge, Cidr clusterCidr) {
            this(configDirectory, addressDirectory, bridge, clusterCidr, Path.of("iptables"));
        }

        public Bridge {
            requireNonNull(configDirectory, "configDirectory");
            requireNonNull(addressDirectory, "addressDirectory");
            requireNonNull(clusterCidr, "clusterCidr");
            if (!bridge.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,14}")) {
                throw new IllegalArgumentException(
                        "bridge must be the name of an interface, is " + bridge);
            }
        }
    }

    /** The engine's owner: its CNI configuration is taken as it is. */
    record EngineManaged() implements CniSettings {}
}
