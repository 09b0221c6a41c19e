package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.NftObject;
import dev.kaptan.network.proxy.NftSyntax;

/**
 * The nftables base chains that filter Pod traffic to other Pods and to the host, after Service
 * DNAT. They exist only while a NetworkPolicy exists. Packets of unknown addresses are not dropped,
 * because another cluster on this host may use the same Pod CIDR.
 */
record PolicyBaseChains() implements NftObject {

    /** The set of Pod addresses and protocols whose egress policy allows the cluster DNS. */
    static final String DNS_CLIENTS = "dns_clients";

    /** The set of egress-isolated Pods, which need a rule to reach the host's HTTP proxy. */
    static final String PROXY_RESTRICTED = "proxy_restricted";

    /**
     * The set of those Pods' addresses with the Service ports at which they may reach the proxy.
     */
    static final String PROXY_CLIENTS = "proxy_clients";

    /**
     * The set of ingress-isolated Pods' addresses with the ports that admit the HTTP proxy. That of
     * another node is known by its mark and by a TTL that no forwarded packet can have.
     */
    static final String PROXY_BACKENDS = "proxy_backends";

    @Override
    public String name() {
        return "policies";
    }

    @Override
    public String create(String table) {
        return """
        table %1$s {
          map arriving { type ipv4_addr : verdict; }
          map leaving { type ipv4_addr : verdict; }
          set dns_clients { type ipv4_addr . inet_proto; }
          set proxy_restricted { type ipv4_addr; }
          set proxy_clients { type ipv4_addr . inet_service; flags interval; }
          set proxy_backends { type ipv4_addr . inet_service; flags interval; }
          chain arrive {
            meta mark and %3$s != 0 ip ttl 254 ip daddr . tcp dport @proxy_backends accept
            ip daddr vmap @arriving
          }
          chain leave {
            ip saddr vmap @leaving
          }
          chain leave_for_proxy {
            ct status dnat meta l4proto tcp ip saddr . ct original proto-dst @proxy_clients accept
            drop
          }
          chain policies {
            type filter hook forward priority filter
            ct state established,related accept
            %2$s
            ip saddr . ip daddr @hairpin accept
            jump leave
            jump arrive
          }
          chain policies_input {
            type filter hook input priority filter
            ct state established,related accept
            %2$s
            ip daddr . ip protocol . th dport @dns_server ip saddr . ip protocol @dns_clients accept
            ip daddr . ip protocol . th dport @http_proxies ip saddr @proxy_restricted goto leave_for_proxy
            jump leave
          }
        }
        """
                .formatted(table, NftSyntax.ACCEPT_NEIGHBOR_DISCOVERY, NftSyntax.FROM_OTHER_NODE);
    }

    @Override
    public String remove(String table) {
        return """
        delete chain %1$s policies
        delete chain %1$s policies_input
        delete chain %1$s leave_for_proxy
        delete set %1$s dns_clients
        delete set %1$s proxy_restricted
        delete set %1$s proxy_clients
        delete chain %1$s arrive
        delete set %1$s proxy_backends
        delete chain %1$s leave
        delete map %1$s arriving
        delete map %1$s leaving
        """
                .formatted(table);
    }

    @Override
    public int rank() {
        return 2;
    }
}
