package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.NftObject;

/**
 * The nftables base chains that filter Pod traffic to other Pods and to the host, after Service
 * DNAT. They exist only while a NetworkPolicy exists. Packets of unknown addresses are not dropped,
 * because another cluster on this host may use the same Pod CIDR.
 */
record PolicyBaseChains() implements NftObject {

    /** The set of Pod addresses and protocols whose egress policy allows the cluster DNS. */
    static final String DNS_CLIENTS = "dns_clients";

    /**
     * The set of egress-isolated Pods that may connect to the host's HTTP proxy, because they have
     * at least one egress rule. The proxy then checks each request against the policies.
     */
    static final String PROXY_CLIENTS = "proxy_clients";

    @Override
    public String name() {
        return "policies";
    }

    @Override
    public String create(String table) {
        return """
        table %s {
          map arriving { type ipv4_addr : verdict; }
          map leaving { type ipv4_addr : verdict; }
          set dns_clients { type ipv4_addr . inet_proto; }
          set proxy_clients { type ipv4_addr; }
          chain arrive {
            ip daddr vmap @arriving
          }
          chain leave {
            ip saddr vmap @leaving
          }
          chain policies {
            type filter hook forward priority filter
            ct state established,related accept
            ip saddr . ip daddr @hairpin accept
            jump leave
            jump arrive
          }
          chain policies_input {
            type filter hook input priority filter
            ct state established,related accept
            ip daddr . ip protocol . th dport @dns_server ip saddr . ip protocol @dns_clients accept
            ip daddr . ip protocol . th dport @http_proxies ip saddr @proxy_clients accept
            jump leave
          }
        }
        """
                .formatted(table);
    }

    @Override
    public String remove(String table) {
        return """
        delete chain %1$s policies
        delete chain %1$s policies_input
        delete set %1$s dns_clients
        delete set %1$s proxy_clients
        delete chain %1$s arrive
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
