package dev.kaptan.agent.host;

import dev.kaptan.network.proxy.HostAccess;
import dev.kaptan.network.proxy.LocalHostAccess;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.network.route.PodRouteController;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.embedded.NetworkTools;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The rules and routes that a cluster's service proxy has left on this host. */
public final class HostRulesCleaner {

    private HostRulesCleaner() {}

    /** Whether this process may change the host itself. */
    public static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    /**
     * The host of a process that may change it.
     *
     * @param tools the directory of the {@link NetworkTools}; null for none
     */
    public static HostAccess localHost(@Nullable Path tools) {
        return new LocalHostAccess(tools == null ? List.of() : List.of(new NetworkTools(tools).bin()));
    }

    /**
     * Removes them; there may be none.
     *
     * @param engine that an ordinary user reaches the host through; null for root
     * @param scratch a directory that the engine sees at the same path
     * @param tools the directory of the {@link NetworkTools}
     * @throws IOException with the reason where they cannot be removed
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
        try (var host = new EngineHostAccess(engine, table, scratch, tools)) {
            remove(host, table, podNetwork, serviceNetworks);
        }
    }

    /** The same through a way to the host that is there already. */
    public static void remove(
            HostAccess host, String table, String podNetwork, List<String> serviceNetworks)
            throws IOException, InterruptedException {
        PodRouteController.remove(host, table, podNetwork);
        ServiceProxy.remove(host, table, podNetwork, serviceNetworks);
    }
}
