package dev.kaptan.network.route;

import dev.kaptan.network.proxy.DockerUserChainRule;
import dev.kaptan.network.proxy.HostAccess;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sets on a host what {@link PodRoutePlan} say: rules, routes and the device of the tunnel.
 */
final class HostRouteProgrammer {

    /** Marks the routes as ours ({@code /etc/iproute2/rt_protos} leaves the number free). */
    private static final String PROTOCOL = "117";

    private static final String NO_ROUTE =
            "both must be in one network; with a router between them the cluster needs"
                    + " ./kaptan up --pod-network auto";
    private static final String NO_ADDRESS = "no interface has the address of this machine's Node";
    private static final String NO_DEVICE =
            "the VXLAN device %s cannot be made: the kernel's module vxlan is missing, or another"
                    + " device has its number %d at UDP port %d";
    private static final String NO_WAY =
            "the commands ip and bridge of iproute2 set no way through the VXLAN device %s";

    private final HostAccess host;
    private final InterHostTable table;
    private final DockerUserChainRule firewall;
    private final String device;

    /** Those that have a route; null before the first round. */
    private @Nullable Set<String> ranges;

    /** Machines that the device knows, as far as this process has told it. */
    private Set<String> known = Set.of();

    HostRouteProgrammer(HostAccess host, String serviceTable, String podNetwork) {
        this.host = host;
        this.table = InterHostTable.beside(serviceTable, podNetwork);
        this.firewall = firewall(host, table);
        this.device = VxlanTunnel.device(serviceTable);
    }

    /** Lets through what other machines of the cluster send to Pods. */
    private static DockerUserChainRule firewall(HostAccess host, InterHostTable table) {
        var marked = InterHostTable.MARK + "/" + InterHostTable.MARK;
        return new DockerUserChainRule(host, table.name(), List.of("-m", "mark", "--mark", marked));
    }

    /**
     * Leaves a host alone that reaches no other machines and never did.
     *
     * @return why machines are not reached, by their addresses
     * @throws IOException where {@code nft} is missing or refuses
     */
    Map<String, String> follow(PodRoutePlan wanted) throws IOException, InterruptedException {
        // An earlier agent may have left routes to Nodes that have gone since.
        var before = ranges == null ? ExistingPodRoutes.within(table.podNetwork()) : ranges;
        if (!wanted.isEmpty() || !before.isEmpty()) {
            host.changeRules(wanted.isEmpty() ? table.remove() : table.whole(wanted));
        }
        for (var range : before) {
            if (!wanted.ranges().contains(range)) {
                route(host, "delete", range);
            }
        }
        ranges = wanted.ranges();
        var tunnel = wanted.tunnel();
        boolean open = tunnel == null ? close() : open(tunnel, wanted.tunnelled());
        var troubles = new TreeMap<String, String>();
        for (var far : wanted.far().addresses().entrySet()) {
            var machine = far.getValue();
            if (!wanted.tunnelled().contains(machine)) {
                if (!route(host, "replace", far.getKey(), "via", machine)) {
                    troubles.put(machine, NO_ROUTE);
                }
            } else if (tunnel == null) {
                troubles.put(machine, NO_ADDRESS);
            } else if (!open) {
                troubles.put(machine, NO_DEVICE.formatted(device, tunnel.network(), VxlanTunnel.PORT));
            } else if (!lead(tunnel, machine, far.getKey())) {
                troubles.put(machine, NO_WAY.formatted(device));
            }
        }
        if (!wanted.isEmpty()) {
            firewall.admit();
        }
        return troubles;
    }

    /** Returns false where it cannot be made. */
    private boolean open(VxlanTunnel tunnel, Set<String> machines)
            throws IOException, InterruptedException {
        if (!tunnel.stands()) {
            close();
            if (!host.run(tunnel.create()) || !host.run(tunnel.address())) {
                return false;
            }
        }
        for (var machine : known) {
            if (!machines.contains(machine)) {
                all(tunnel.noEntries(machine));
            }
        }
        known = machines;
        return host.run(tunnel.open());
    }

    /** Removes the device, if there is one, and with it every route through it. */
    private boolean close() throws IOException, InterruptedException {
        known = Set.of();
        return NetworkInterface.getByName(device) == null || host.run(delete(device));
    }

    private static List<String> delete(String device) {
        return List.of("ip", "link", "delete", device);
    }

    private boolean lead(VxlanTunnel tunnel, String machine, String range) throws InterruptedException {
        return all(tunnel.entries(machine))
                && route(host, "replace", range, tunnel.way(machine).toArray(String[]::new));
    }

    private boolean all(List<List<String>> commands) throws InterruptedException {
        boolean all = true;
        for (var command : commands) {
            all &= host.run(command);
        }
        return all;
    }

    private static boolean route(HostAccess host, String action, String range, String... way)
            throws InterruptedException {
        var command = new ArrayList<>(List.of("ip", "route", action, range));
        command.addAll(List.of(way));
        command.addAll(List.of("proto", PROTOCOL));
        return host.run(command);
    }

    /**
     * Removes what was set on a host; there may be nothing.
     *
     * @throws IOException where {@code nft} is missing or refuses
     */
    static void remove(HostAccess host, String serviceTable, String podNetwork)
            throws IOException, InterruptedException {
        var table = InterHostTable.beside(serviceTable, podNetwork);
        host.run(List.of("ip", "route", "flush", "root", podNetwork, "proto", PROTOCOL));
        host.run(delete(VxlanTunnel.device(serviceTable)));
        firewall(host, table).forget();
        host.changeRules(table.remove());
    }
}
