package dev.kaptan.runtime.cri.network;

import static java.util.Objects.requireNonNull;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.address.PodCidrs;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/** Selects the configuration of the sandboxes' network. */
public sealed interface CniSettings {

    /**
     * A bridge network that all nodes on the engine share. Each node allocates from its own part of
     * the subnet.
     *
     * @param configDirectory the {@code cni_conf_dir} of the node's runtime handler, exclusive to
     *     this node
     * @param addressDirectory the directory that records the addresses in use
     * @param bridge the name of the host interface
     * @param clusterCidr the bridge's subnets; the first address of each is the host's
     * @param iptables the iptables program; a bare name is looked up on the {@code PATH}. ip6tables
     *     is beside it
     * @param attachesPods false if an add-on provides the CNI configuration. The bridge then only
     *     carries the address of the host's servers
     * @param nodeBridge the interface between the nodes if each has its own network namespace, with
     *     its own {@code bridge}; or else null
     */
    record Bridge(
            Path configDirectory,
            Path addressDirectory,
            String bridge,
            PodCidrs clusterCidr,
            Path iptables,
            boolean attachesPods,
            @Nullable String nodeBridge,
            PluginScan plugins)
            implements CniSettings {

        public Bridge {
            requireNonNull(configDirectory, "configDirectory");
            requireNonNull(addressDirectory, "addressDirectory");
            requireNonNull(clusterCidr, "clusterCidr");
            if (!bridge.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,14}")) {
                throw new UserException("bridge must be the name of an interface, is " + bridge);
            }
        }
    }

    /**
     * Makes the plugins that add-ons have installed since the last call available to the engine.
     */
    interface PluginScan {
        void run() throws IOException;
    }

    /** The engine's existing CNI configuration is used unchanged. */
    record EngineManaged() implements CniSettings {}
}
