package dev.kaptan.network.policy;

import dev.kaptan.network.proxy.NftObject;

/**
 * Where packets of Pods are judged, to other Pods and to the host, after they were led to the
 * endpoint behind a Service. It is there while there are policies. Addresses that it does not know
 * pass: they may be Pods of another cluster on this machine, whose range is the same.
 */
record PolicyBaseChains() implements NftObject {

    /** Pods with an egress policy that allows the cluster's DNS, each with a protocol. */
    static final String DNS_CLIENTS = "dns_clients";

    /** Pods with an egress policy that allows anything. The HTTP proxy judges each request. */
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
