package dev.kaptan.network.proxy;

import dev.kaptan.linux.Rootless;

/**
 * Generates the table's base chains in {@code nft -f} syntax. {@code nat} chains see only the first
 * packet of a connection, and the other chains return early for established connections.
 */
record NftBaseChains(ProxySettings settings) {

    /**
     * Matches packets of Pods and local nodes that arrived on the interface that routes to them.
     */
    private static final String INTERNAL = "ip saddr @bridged fib saddr . iif oif exists";

    private static final String BRIDGED =
            "set bridged { type ipv4_addr; flags interval; elements = { %s }; }\n";

    /**
     * The NAT chains for Services, host ports and masquerading. The container engine has its own
     * host port and masquerade rules, but does not restore them after a firewall reload, so these
     * serve as a fallback. The route to the IPv6 Service CIDRs gives the host's packets the bridge
     * address, which every host has, so they are masqueraded. An interval set takes {@code ct
     * protocol}, because nft 1.0.6 miscompiles {@code meta l4proto} there.
     *
     * <p>The ports of all clusters on a host match any local address. The chains {@code own_*} run
     * earlier, so that on embedded engines a node's address leads to its own cluster.
     *
     * <p>Format arguments: the match that a packet in the prerouting hook must satisfy to reach
     * Services, the mask of a node's Pod CIDR, the loopback address, the bridge address and the
     * Service CIDRs.
     */
    private static final String NAT =
            """
            chain lead {
              ip daddr . ip protocol . th dport @listening return
              ip daddr . ip protocol . th dport @guarded ip daddr . ct protocol . th dport . ct original ip saddr != @allowed drop
              ip daddr . ip protocol . th dport vmap @services
              fib daddr type local ip protocol . th dport vmap @node_port_services
            }
            chain prerouting {
              type nat hook prerouting priority dstnat
              %1$s jump lead
            }
            chain output {
              type nat hook output priority -100
              ip6 saddr %4$s ip6 daddr { %5$s } meta mark set meta mark or 0x1000
              jump lead
            }
            chain host_port {
              meta l4proto { tcp, udp, sctp } dnat ip to ip saddr and %2$s . ip daddr . ip protocol . th dport map @own_node_host_ports
              meta l4proto { tcp, udp, sctp } dnat ip to ip daddr . ip protocol . th dport map @bound_host_ports
              meta l4proto { tcp, udp, sctp } dnat ip to ip protocol . th dport map @host_ports
            }
            chain host_port_prerouting {
              type nat hook prerouting priority dstnat + 10
              fib daddr type local jump host_port
            }
            chain host_port_output {
              type nat hook output priority -90
              ip daddr . ip protocol . th dport @listening return
              fib daddr type local jump host_port
            }
            chain own_prerouting {
              type nat hook prerouting priority dstnat - 5
              ip daddr != @bridged return
              %1$s fib daddr type local jump lead
              fib daddr type local jump host_port
            }
            chain own_output {
              type nat hook output priority -105
              ip daddr != @bridged return
              ip daddr . ip protocol . th dport @listening return
              fib daddr type local jump lead
              fib daddr type local jump host_port
            }
            chain postrouting {
              type nat hook postrouting priority srcnat
              ct status dnat ip saddr . ip daddr @hairpin masquerade fully-random
              meta mark and 0x1000 == 0x1000 meta mark set meta mark xor 0x1000 masquerade fully-random
              ip saddr %3$s oifname != "lo" masquerade fully-random
              ip saddr @pods ip daddr != @pods fib daddr type unicast masquerade
              ip saddr @bridged ip daddr != @bridged fib daddr type unicast masquerade
            }
            """;

    /**
     * The chains that let the host reach node ports and host ports on 127.0.0.1 without {@code
     * route_localnet}. The kernel does not route loopback addresses to or from the Pod bridge, so
     * the chains substitute the bridge address while a packet is routed (ADR 40).
     *
     * <p>Format arguments: the bridge address, the rule of {@link NftTableProbe}, the loopback
     * address and range, and {@link #rewriting}.
     */
    private static final String LOCALHOST =
            """
            chain hide_localhost {
              %5$sct state new ip saddr set %1$s return
              %5$sct status dnat ip saddr set %1$s
            }
            chain before_output {
              type filter hook output priority -101
              %2$s
              ip saddr %3$s ct direction original jump hide_localhost
            }
            chain after_output {
              type filter hook output priority -99
              %5$sip saddr %1$s ct direction original ct original ip saddr %3$s ip saddr set %3$s
              ct state new jump remember
            }
            chain strangers_of_loopback {
              type filter hook prerouting priority mangle
              iifname != "lo" ip daddr %4$s drop
              iifname != "lo" ip saddr %4$s drop
            }
            chain after_prerouting {
              type filter hook prerouting priority dstnat + 1
              %5$sip daddr %3$s ip saddr @bridged iifname != "lo" ct direction reply ip daddr set %1$s
              ct state established,related accept
              jump external
              jump remember
            }
            chain leftover_input {
              type filter hook input priority filter - 1
              %5$sip daddr %1$s ct direction reply ct original ip saddr %3$s ip daddr set %3$s
              ct state established,related accept
              jump leftover
            }
            """;

    /**
     * The rules that drop external traffic to Pods and Services. They run after DNAT, so they also
     * cover host ports.
     *
     * <p>Format arguments: the rule for neighbor discovery, {@link #INTERNAL} and the Service
     * CIDRs.
     */
    private static final String DROP_EXTERNAL =
            """
            %s
            iifname "lo" return
            %s return
            ip daddr @bridged drop
            ip daddr { %s } drop
            """;

    /**
     * The chains that mark UDP flows and reject traffic to Services without endpoints. The first
     * rule restores the original destination of a packet that {@link ServiceChain#ALIASES} rewrote
     * but no DNAT followed. A Pod's TCP segments are limited to the MTU of the route out, such as a
     * VPN's.
     *
     * <p>Format argument: {@link #rewriting}.
     */
    private static final String FILTER =
            """
            chain remember {
              %sct status and dnat == 0 ip daddr @cluster_addresses ip daddr set ct original ip daddr
              meta l4proto udp ct state new ct status dnat ct mark set ip daddr map @flows
              udp dport 30000-32767 ct state new ct status and dnat == 0 ct mark 0 fib daddr type local ct mark set 0xffffffff
            }
            chain refuse {
              meta l4proto tcp reject with tcp reset
              reject
            }
            chain leftover {
              ip daddr . ip protocol . th dport @listening return
              ip daddr . ip protocol . th dport @refused goto refuse
              fib daddr type local ip protocol . th dport @node_port_refused goto refuse
              ip daddr @service_network meta l4proto { tcp, udp, sctp } goto refuse
              ip daddr @cluster_addresses meta l4proto { tcp, udp, sctp } goto refuse
            }
            chain leftover_forward {
              type filter hook forward priority filter
              tcp flags and (syn or rst) == syn ip saddr @bridged ip daddr != @bridged tcp option maxseg size set rt mtu
              ct state established,related accept
              jump leftover
            }
            chain leftover_output {
              type filter hook output priority filter
              ct state established,related accept
              jump leftover
            }
            """;

    /**
     * The chain that drops the kernel's refusals while the agent's own servers are not listening,
     * so that clients retry until the agent has restarted (ADR 74). A refusal has the sequence
     * number 0.
     *
     * <p>Format argument: the rule for DNS over UDP.
     */
    private static final String RESTART =
            """
            chain restart {
                type filter hook output priority filter - 1
                tcp flags and rst == rst tcp sequence 0 ip saddr . ip protocol . tcp sport @dns_server drop
                tcp flags and rst == rst tcp sequence 0 ip saddr . ip protocol . tcp sport @http_proxies drop
                %s
            }
            """;

    /**
     * The chains that mark the cluster's traffic for the {@link HostFirewall}. They run after DNAT
     * and before the priority of firewalls. Other hosts' new connections stay unmarked, unless they
     * are nodes, and so do those to a port of the host that is not the cluster's. The first rule
     * spares established connections the route lookup.
     *
     * <p>Format arguments: the statement that marks, {@link #INTERNAL} and {@link
     * NftSyntax#FROM_OTHER_NODE}.
     */
    private static final String FIREWALL =
            """
            chain mark_internal {
              ip saddr @bridged ct state established,related %1$s accept
              %2$s %1$s accept
            }
            chain mark_input {
              type filter hook input priority -80
              ct state established,related goto mark_internal
              ip6 hoplimit 255 icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } goto mark_internal
              ip protocol . th dport @open_ports goto mark_internal
              ip daddr . ip protocol . th dport @open_endpoints goto mark_internal
              ip daddr . ip protocol . th dport @dns_server goto mark_internal
              ip daddr . ip protocol . th dport @http_proxies goto mark_internal
            }
            chain mark_forward {
              type filter hook forward priority -80
              jump mark_internal
              ip daddr @bridged ct state established,related %1$s accept
              ip daddr @bridged meta mark and %3$s != 0 %1$s
            }
            chain mark_output {
              type filter hook output priority -80
              ip daddr @bridged %1$s
            }
            """;

    /**
     * The chains for older versions of pasta, which omit the flag ACK. NAT skips a segment without
     * flags as invalid, so the node would respond to it with a reset. A client ignores a refusal
     * without ACK, so the node refuses its next attempt, a second later.
     */
    private static final String UPLINK =
            """
            set uplink_refusals { type ipv4_addr . inet_service . ipv4_addr . inet_service; flags dynamic,timeout; timeout 3s; size 4096; }
            chain invalid_from_uplink {
                type filter hook input priority filter - 2
                iifname "%1$s" ct state invalid drop
            }
            chain uplink_prerouting {
                type filter hook prerouting priority dstnat + 2
                iifname "%1$s" tcp flags == rst add @uplink_refusals { ip daddr . tcp dport . ip saddr . tcp sport }
            }
            chain uplink_forward {
                type filter hook forward priority filter + 1
                tcp flags == syn ip saddr . tcp sport . ip daddr . tcp dport @uplink_refusals goto refuse
            }
            chain uplink_output {
                type filter hook output priority filter + 1
                tcp flags == syn ip saddr . tcp sport . ip daddr . tcp dport @uplink_refusals goto refuse
            }
            """;

    private String dropDnsRefusals() {
        var dns = settings.dns();
        return dns == null
                ? ""
                : "icmp type destination-unreachable ct original ip daddr %s ct reply ip saddr %s drop"
                        .formatted(dns.address(), settings.bridgeAddress());
    }

    /** Returns the start of a rule that sets an address without NAT: a comment, if none may. */
    private String rewriting() {
        return settings.rewritesPackets() ? "" : "# ";
    }

    String text() {
        boolean open = settings.externalTraffic();
        var family = settings.family();
        var loopback = IpAddresses.loopback(family);
        var bridge = settings.bridgeAddress();
        var networks = String.join(", ", settings.networks());
        var external =
                open
                        ? ""
                        : DROP_EXTERNAL.formatted(
                                NftSyntax.ACCEPT_NEIGHBOR_DISCOVERY, INTERNAL, networks);
        var bridged = String.join(", ", settings.bridgedNetworks().toList());
        var chains =
                BRIDGED.formatted(bridged)
                        + NAT.formatted(
                                open ? "" : INTERNAL,
                                PodHostPort.nodeMask(family),
                                loopback,
                                bridge,
                                networks)
                        + "chain external {\n%s}\n".formatted(external)
                        + FILTER.formatted(rewriting())
                        + FIREWALL.formatted(
                                "meta mark set meta mark or " + HostFirewall.MARK,
                                INTERNAL,
                                NftSyntax.FROM_OTHER_NODE)
                        + RESTART.formatted(dropDnsRefusals())
                        + LOCALHOST.formatted(
                                bridge,
                                NftTableProbe.rule(family, settings.table()),
                                loopback,
                                family.select("127.0.0.0/8", loopback),
                                rewriting());
        return settings.rewritesPackets() ? chains : chains + UPLINK.formatted(Rootless.UPLINK);
    }
}
