package dev.kaptan.agent.host;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.proxy.DirectPrivilegedHostAccess;
import dev.kaptan.network.proxy.PodSourceGuard;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.network.route.PodRouteController;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Removes the nftables rules and routes that a cluster's service proxy has left on this host. */
public final class HostNetworkRulesCleaner {

    private HostNetworkRulesCleaner() {}

    /** Returns whether this process runs as root and can configure the host directly. */
    public static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    /**
     * Returns direct host access, for a process that runs as root.
     *
     * @param tools the directory of the {@link NetworkToolsFetcher}, or null
     */
    public static PrivilegedHostAccess localHost(@Nullable Path tools) {
        return new DirectPrivilegedHostAccess(
                tools == null ? List.of() : List.of(new NetworkToolsFetcher(tools).bin()));
    }

    /**
     * Removes the cluster's nftables rules and routes, if any.
     *
     * @param engine the container engine that runs a privileged helper container; null when running
     *     as root
     * @param podNetwork one CIDR, or one of each IP family with a comma between them
     * @param scratch a directory that has the same path for this process and the engine
     * @param tools the directory of the {@link NetworkToolsFetcher}
     * @throws IOException if the rules or routes cannot be removed
     */
    public static void remove(
            @Nullable ContainerRuntime engine,
            String table,
            String podNetwork,
            List<String> serviceNetworks,
            Path scratch,
            Path tools)
            throws IOException, InterruptedException {
        if (engine == null) {
            remove(localHost(tools), table, podNetwork, serviceNetworks);
            return;
        }
        try (var host = new HelperContainerHostAccess(engine, table, scratch, tools)) {
            remove(host, table, podNetwork, serviceNetworks);
        }
    }

    /** Removes the cluster's nftables rules and routes, using the given access to the host. */
    public static void remove(
            PrivilegedHostAccess host,
            String table,
            String podNetwork,
            List<String> serviceNetworks)
            throws IOException, InterruptedException {
        PodSourceGuard.remove(host, table);
        for (var pods : IpPrefix.parseOnePerFamily(podNetwork)) {
            PodRouteController.remove(host, table, pods.toString());
            ServiceProxy.remove(
                    host,
                    table,
                    pods.toString(),
                    serviceNetworks.stream()
                            .filter(each -> IpFamily.of(each) == pods.family())
                            .toList());
        }
    }
}
