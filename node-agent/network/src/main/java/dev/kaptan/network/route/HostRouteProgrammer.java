package dev.kaptan.network.route;

import dev.kaptan.network.proxy.IptablesRule;
import dev.kaptan.network.proxy.NftSyntax;
import dev.kaptan.network.proxy.PrivilegedHostAccess;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies a {@link PodRoutePlan} to the host: nftables rules, routes and the VXLAN device. */
final class HostRouteProgrammer {

    /**
     * The routing protocol number that marks Kaptan's routes. It is unassigned in {@code
     * /etc/iproute2/rt_protos}.
     */
    private static final String PROTOCOL = "117";

    private static final String NO_ROUTE =
            "both hosts must be on the same network; with a router between them the cluster needs"
                    + " kaptan up --pod-network auto";
    private static final String NO_ADDRESS = "no interface has the address of this host's Node";
    private static final String NO_DEVICE =
            "cannot create the VXLAN device %s: the vxlan kernel module is missing, or another"
                    + " device uses VNI %d on UDP port %d";
    private static final String NO_TUNNEL_ROUTE =
            "the iproute2 commands ip and bridge failed to add a route through the VXLAN device %s";

    private final PrivilegedHostAccess host;
    private final InterHostNftTable table;
    private final List<IptablesRule> firewall;
    private final String device;

    /** The Pod CIDRs that have a route, or null before the first sync. */
    private @Nullable Set<String> ranges;

    /** The hosts that this process has added to the VXLAN device. */
    private Set<String> tunnelPeers = Set.of();

    HostRouteProgrammer(PrivilegedHostAccess host, String serviceTable, String podNetwork) {
        this.host = host;
        this.table = InterHostNftTable.forCluster(serviceTable, podNetwork);
        this.firewall = firewall(host, table);
        this.device = VxlanTunnel.device(serviceTable, table.family());
    }

    /** Returns the firewall exceptions for traffic from other cluster hosts to Pods. */
    private static List<IptablesRule> firewall(PrivilegedHostAccess host, InterHostNftTable table) {
        var marked = NftSyntax.FROM_OTHER_NODE + "/" + NftSyntax.FROM_OTHER_NODE;
        return Stream.of(IptablesRule.DOCKER_USER, IptablesRule.RAW_PREROUTING)
                .map(chain ->
                        new IptablesRule(
                                host,
                                table.family(),
                                chain,
                                table.name(),
                                List.of("-m", "mark", "--mark", marked)))
                .toList();
    }

    /**
     * Applies the plan. Changes nothing on a host that never had routes to other hosts.
     *
     * @return the failure reason for each unreachable host, by address
     * @throws IOException if {@code nft} is missing or fails
     */
    Map<String, String> apply(PodRoutePlan desired) throws IOException, InterruptedException {
        // A previous agent may have left routes to Nodes that have since been deleted.
        var before = ranges == null ? ExistingPodRouteReader.within(table.podNetwork()) : ranges;
        if (!desired.isEmpty() || !before.isEmpty()) {
            host.runNft(desired.isEmpty() ? table.remove() : table.replaceScript(desired));
        }
        for (var range : before) {
            if (!desired.ranges().contains(range)) {
                route(host, "delete", range);
            }
        }
        boolean mayHaveTunnel = ranges == null ? !before.isEmpty() : !tunnelPeers.isEmpty();
        ranges = desired.ranges();
        var tunnel = desired.tunnel();
        if (tunnel == null && mayHaveTunnel) {
            deleteTunnel();
        }
        boolean open = tunnel != null && ensureTunnel(tunnel, desired.tunnelled());
        var routeErrors = new TreeMap<String, String>();
        for (var far : desired.remote().addresses().entrySet()) {
            var peer = far.getValue();
            if (!desired.tunnelled().contains(peer)) {
                if (!route(host, "replace", far.getKey(), "via", peer)) {
                    routeErrors.put(peer, NO_ROUTE);
                }
            } else if (tunnel == null) {
                routeErrors.put(peer, NO_ADDRESS);
            } else if (!open) {
                routeErrors.put(peer, NO_DEVICE.formatted(device, tunnel.vni(), VxlanTunnel.PORT));
            } else if (!addTunnelRoute(tunnel, peer, far.getKey())) {
                routeErrors.put(peer, NO_TUNNEL_ROUTE.formatted(device));
            }
        }
        if (!desired.isEmpty()) {
            for (var rule : firewall) {
                rule.install();
            }
        }
        return routeErrors;
    }

    /** Ensures that the VXLAN device is up and removes stale peers. Returns false on failure. */
    private boolean ensureTunnel(VxlanTunnel tunnel, Set<String> peers)
            throws IOException, InterruptedException {
        if (!tunnel.isConfigured()) {
            deleteTunnel();
            if (!host.run(tunnel.create()) || !host.run(tunnel.address())) {
                return false;
            }
        }
        for (var peer : tunnelPeers) {
            if (!peers.contains(peer)) {
                runAll(tunnel.deleteEntries(peer));
            }
        }
        tunnelPeers = peers;
        return host.run(tunnel.linkUp());
    }

    /** Deletes the VXLAN device, if it exists. The kernel then removes all routes through it. */
    private void deleteTunnel() throws InterruptedException {
        tunnelPeers = Set.of();
        host.run(delete(device));
    }

    private static List<String> delete(String device) {
        return List.of("ip", "link", "delete", device);
    }

    private boolean addTunnelRoute(VxlanTunnel tunnel, String peer, String range)
            throws InterruptedException {
        return runAll(tunnel.entries(peer))
                && route(host, "replace", range, tunnel.nextHop(peer).toArray(String[]::new));
    }

    private boolean runAll(List<List<String>> commands) throws InterruptedException {
        boolean all = true;
        for (var command : commands) {
            all &= host.run(command);
        }
        return all;
    }

    private static boolean route(
            PrivilegedHostAccess host, String action, String range, String... nextHop)
            throws InterruptedException {
        var command = new ArrayList<>(List.of("ip", "route", action, range));
        command.addAll(List.of(nextHop));
        command.addAll(List.of("proto", PROTOCOL));
        if (nextHop.length > 0) {
            // No forwarded packet has this TTL, so policies know the host's own (RFC 5082).
            command.addAll(List.of("hoplimit", "255"));
        }
        return host.run(command);
    }

    /**
     * Removes the cluster's inter-host routes, nftables rules and VXLAN device from the host.
     *
     * @throws IOException if {@code nft} is missing or fails
     */
    static void remove(PrivilegedHostAccess host, String serviceTable, String podNetwork)
            throws IOException, InterruptedException {
        var table = InterHostNftTable.forCluster(serviceTable, podNetwork);
        host.run(
                List.of(
                        "ip",
                        table.family().select("-4", "-6"),
                        "route",
                        "flush",
                        "root",
                        podNetwork,
                        "proto",
                        PROTOCOL));
        host.run(delete(VxlanTunnel.device(serviceTable, table.family())));
        for (var rule : firewall(host, table)) {
            rule.remove();
        }
        host.runNft(table.remove());
    }
}
