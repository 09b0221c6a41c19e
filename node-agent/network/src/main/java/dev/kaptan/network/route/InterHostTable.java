package dev.kaptan.network.route;

import static java.util.stream.Collectors.joining;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.TreeSet;

/** Writes the rules for packets between machines as {@code nft -f} reads them. */
record InterHostTable(String name, String podNetwork) {

    /** Of packets that other machines of the cluster send to Pods of this one. */
    static final String MARK = "0x2000";

    /**
     * Pods see each other's addresses, also where the engine masquerades what leaves the host: the
     * first chain that decides on a source address is the only one. Packets that the service proxy
     * marks keep their masquerade.
     */
    private static final String TEXT =
            """
            table ip %1$s {
              set far_pods { type ipv4_addr; flags interval; elements = { %3$s }; }
              set machines { type ipv4_addr; elements = { %4$s }; }
              chain prerouting {
                type filter hook prerouting priority mangle
                ip daddr %2$s ip saddr @far_pods meta mark set meta mark or %5$s
                ip daddr %2$s ip saddr @machines meta mark set meta mark or %5$s
              }
              chain postrouting {
                type nat hook postrouting priority srcnat - 1
                meta mark and 0x1000 == 0x0 ip saddr %2$s ip daddr @far_pods snat to ip saddr
              }
            %6$s}
            """;

    /**
     * TCP connections begin with segments that fit into the tunnel. It takes packets from the
     * cluster's machines alone: whoever else can send to the port must not reach Pods by it. The
     * VXLAN number stands 12 bytes behind the beginning of the UDP header.
     */
    private static final String TUNNEL =
            """
              chain forward {
                type filter hook forward priority mangle
                oifname "%1$s" tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
                iifname "%1$s" tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
              }
              chain input {
                type filter hook input priority filter
                udp dport %2$d @th,96,24 %3$d ip saddr != @machines drop
              }
            """;

    /** The table of a cluster, beside that of its Services. */
    static InterHostTable beside(String serviceTable, String podNetwork) {
        return new InterHostTable(serviceTable + "_machines", podNetwork);
    }

    String whole(PodRoutePlan links) {
        return remove()
                + TEXT.formatted(
                        name,
                        podNetwork,
                        elements(links.ranges()),
                        elements(links.far().addresses().values()),
                        MARK,
                        tunnel(links.tunnel()));
    }

    private static String tunnel(@Nullable VxlanTunnel tunnel) {
        return tunnel == null
                ? ""
                : TUNNEL.formatted(tunnel.device(), VxlanTunnel.PORT, tunnel.network());
    }

    private static String elements(Collection<String> all) {
        return new TreeSet<>(all).stream().collect(joining(", "));
    }

    /** Removes the table, whether there is one or not. */
    String remove() {
        return "table ip %1$s\ndelete table ip %1$s\n".formatted(name);
    }
}
