package dev.kaptan.network.route;

import static java.util.stream.Collectors.joining;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.IpAddresses;
import dev.kaptan.network.proxy.NftSyntax;

import java.util.Collection;
import java.util.TreeSet;

/** Generates the {@code nft -f} script for traffic between hosts. */
record InterHostNftTable(String name, String podNetwork) {

    /**
     * The table template. It preserves Pod source addresses between hosts by making the source NAT
     * decision before the container engine can masquerade. Packets marked by the service proxy are
     * still masqueraded. Nothing is forwarded to another host's VXLAN port, because masquerading
     * would give it this host's address, which that host trusts.
     */
    private static final String TEXT =
            """
            table ip %1$s {
              set far_pods { type ipv4_addr; flags interval; elements = { %3$s }; }
              set machines { type ipv4_addr;%4$s }
              chain prerouting {
                type filter hook prerouting priority raw - 1
                ip daddr %2$s ip saddr @far_pods meta mark set meta mark or %5$s
                ip daddr %2$s ip saddr @machines meta mark set meta mark or %5$s
              }
              chain to_tunnel_port {
                type filter hook forward priority filter
                udp dport %7$d ip daddr @machines ip saddr != @machines ct direction original drop
              }
              chain postrouting {
                type nat hook postrouting priority srcnat - 1
                meta mark and 0x1000 == 0x0 ip saddr %2$s ip daddr @far_pods snat to ip saddr
              }
            %6$s}
            """;

    /** Clamps the TCP MSS to the tunnel's MTU. */
    private static final String TUNNEL =
            """
              chain forward {
                type filter hook forward priority mangle
                oifname "%1$s" tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
                iifname "%1$s" tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
              }
            """;

    /**
     * Accepts VXLAN packets only from cluster hosts, so that other senders cannot reach Pods. They
     * must have been sent to this host's address and the VXLAN port, the only destination that
     * hosts do not forward to. The VNI is at offset 12 from the start of the UDP header. The table
     * has the family of the hosts' addresses.
     */
    private static final String TUNNEL_INPUT =
            """
            table ip %1$s {
              set peers { type ipv4_addr;%2$s }
              chain input {
                type filter hook input priority filter
                udp dport %3$d @th,96,24 %4$d ip saddr != @peers drop
                udp dport %3$d @th,96,24 %4$d ip daddr != %5$s drop
                udp dport %3$d @th,96,24 %4$d ct status dnat drop
              }
            }
            """;

    /** Returns a cluster's table, named after its Service table. */
    static InterHostNftTable forCluster(String serviceTable, String podNetwork) {
        return new InterHostNftTable(
                serviceTable + IpFamily.of(podNetwork).select("_machines", "_machines_v6"),
                podNetwork);
    }

    IpFamily family() {
        return IpFamily.of(podNetwork);
    }

    String replaceScript(PodRoutePlan routePlan) {
        var tunnel = routePlan.tunnel();
        var routed =
                TEXT.formatted(
                        name,
                        podNetwork,
                        elements(routePlan.ranges()),
                        hosts(routePlan, family()),
                        NftSyntax.FROM_OTHER_NODE,
                        tunnel == null ? "" : TUNNEL.formatted(tunnel.device()),
                        VxlanTunnel.PORT);
        return remove()
                + NftSyntax.translate(family(), routed)
                + (tunnel == null ? "" : input(routePlan, tunnel));
    }

    private String input(PodRoutePlan routePlan, VxlanTunnel tunnel) {
        var underlay = IpFamily.of(tunnel.hostAddress());
        return NftSyntax.translate(
                underlay,
                TUNNEL_INPUT.formatted(
                        name,
                        hosts(routePlan, underlay),
                        VxlanTunnel.PORT,
                        tunnel.vni(),
                        tunnel.hostAddress()));
    }

    private static String hosts(PodRoutePlan routePlan, IpFamily family) {
        var hosts = IpAddresses.select(family, routePlan.remote().addresses().values().stream());
        return hosts.isEmpty() ? "" : " elements = { %s };".formatted(elements(hosts));
    }

    private static String elements(Collection<String> all) {
        return new TreeSet<>(all).stream().collect(joining(", "));
    }

    /** Returns a script that deletes the table if it exists. */
    String remove() {
        return NftSyntax.deleteTables(name);
    }
}
