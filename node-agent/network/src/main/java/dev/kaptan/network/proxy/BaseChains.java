package dev.kaptan.network.proxy;

/**
 * The base chains of the table, as {@code nft -f} reads them. Chains of type {@code nat} see only
 * the first packet of a connection; the others let established connections leave early.
 */
record BaseChains(ProxySettings settings) {

    /** The source address is a Pod's, and the packet arrived by the interface that leads there. */
    private static final String FROM_POD = "ip saddr @pods fib saddr . iif oif exists";

    /**
     * The engine's own masquerade rule does not come back after a firewall reload, so the table has
     * one too. The same goes for host ports, where the engine's rules come first.
     *
     * <p>Arguments: the condition for packets from other interfaces to use Services.
     */
    private static final String NAT =
            """
            chain lead {
              ip daddr . ip protocol . th dport @listening return
              ip daddr . ip protocol . th dport @guarded ip daddr . ip protocol . th dport . ip saddr != @allowed drop
              ip daddr . ip protocol . th dport vmap @services
              fib daddr type local ip protocol . th dport vmap @node_port_services
            }
            chain prerouting {
              type nat hook prerouting priority dstnat
              %s jump lead
            }
            chain output {
              type nat hook output priority -100
              jump lead
            }
            chain host_port {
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
            chain postrouting {
              type nat hook postrouting priority srcnat
              ct status dnat ip saddr . ip daddr @hairpin masquerade fully-random
              meta mark and 0x1000 == 0x1000 meta mark set meta mark xor 0x1000 masquerade fully-random
              ip saddr 127.0.0.1 oifname != "lo" masquerade fully-random
              ip saddr @pods ip daddr != @pods fib daddr type unicast masquerade
            }
            """;

    /**
     * Connects the host to node ports and host ports at 127.0.0.1 without {@code route_localnet}.
     * The kernel refuses to route a loopback address to or from the bridge, so the bridge address
     * replaces it for the two routing decisions, and is removed again right after each (ADR 40).
     *
     * <p>Arguments: the bridge address, the rule of {@link TableProbe}.
     */
    private static final String LOCALHOST =
            """
            chain hide_localhost {
              ct state new ip saddr set %1$s return
              ct status dnat ip saddr set %1$s
            }
            chain before_output {
              type filter hook output priority -101
              %2$s
              ip saddr 127.0.0.1 ct direction original jump hide_localhost
            }
            chain after_output {
              type filter hook output priority -99
              ip saddr %1$s ct direction original ct original ip saddr 127.0.0.1 ip saddr set 127.0.0.1
              ct state new jump remember
            }
            chain strangers_of_loopback {
              type filter hook prerouting priority mangle
              iifname != "lo" ip daddr 127.0.0.0/8 drop
            }
            chain after_prerouting {
              type filter hook prerouting priority dstnat + 1
              ip daddr 127.0.0.1 ip saddr @pods iifname != "lo" ct direction reply ip daddr set %1$s
              ct state established,related accept
              jump external
              jump remember
            }
            chain leftover_input {
              type filter hook input priority filter - 1
              ip daddr %1$s ct direction reply ct original ip saddr 127.0.0.1 ip daddr set 127.0.0.1
              ct state established,related accept
              jump leftover
            }
            """;

    /**
     * Runs after destination NAT, so the Pod network also stands for the engine's host ports.
     *
     * <p>Arguments: {@link #FROM_POD}, the ranges of Services.
     */
    private static final String DROP_EXTERNAL =
            """
            iifname "lo" return
            %s return
            ip daddr @pods drop
            ip daddr { %s } drop
            """;

    /**
     * The first rule undoes {@link ServiceChain#ALIASES} where the endpoint is the external address itself, so that the kernel translates nothing.
     */
    private static final String FILTER =
            """
            chain remember {
              ct status and dnat == 0 ip daddr @cluster_addresses ip daddr set ct original ip daddr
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
              ct state established,related accept
              jump leftover
            }
            chain leftover_output {
              type filter hook output priority filter
              ct state established,related accept
              jump leftover
            }
            """;

    String text() {
        boolean open = settings.externalTraffic();
        var external =
                open
                        ? ""
                        : DROP_EXTERNAL.formatted(FROM_POD, String.join(", ", settings.networks()));
        return NAT.formatted(open ? "" : FROM_POD)
                + "chain external {\n%s}\n".formatted(external)
                + FILTER
                + LOCALHOST.formatted(settings.bridgeAddress(), TableProbe.rule(settings.table()));
    }
}
