package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;

/**
 * What the proxy has to know of its host.
 *
 * @param table name of the nftables table, of the family {@code ip}, that belongs to the proxy
 * @param podNetwork range of all Pods of the cluster
 * @param serviceNetwork range of the Services' own addresses
 * @param balancerNetwork range of the addresses that Services of type LoadBalancer get; null where
 *     it belongs to others
 * @param nodes that this host has: several in a cluster on one machine
 * @param dns null where the host has no DNS server for its Pods
 * @param externalTraffic whether new connections from other interfaces than the Pod bridge reach
 *     Pods and Services
 */
public record ProxySettings(
        String table,
        String podNetwork,
        String serviceNetwork,
        @Nullable String balancerNetwork,
        Set<String> nodes,
        @Nullable HostDns dns,
        boolean externalTraffic) {

    /**
     * A DNS server of this host that serves its Pods where the cluster's DNS Service has no
     * endpoints.
     *
     * @param address of the Service
     * @param port where the server listens at {@link #bridgeAddress}
     */
    public record HostDns(String address, int port) {}

    public ProxySettings {
        if (!table.matches("[a-zA-Z][a-zA-Z0-9_]*")) {
            throw new IllegalArgumentException("table must be a plain word, is " + table);
        }
        requireRange("podNetwork", podNetwork);
        requireRange("serviceNetwork", serviceNetwork);
        if (balancerNetwork != null) {
            requireRange("balancerNetwork", balancerNetwork);
        }
        nodes = Set.copyOf(nodes);
    }

    /** The host's address on the Pod bridge: the first one of the Pod network. */
    public String bridgeAddress() {
        return Ipv4Addresses.text(Ipv4Addresses.number(Ipv4Addresses.first(podNetwork)) + 1);
    }

    /** Whether a node port that the agent serves itself accepts connections at a local address. */
    boolean acceptsAt(InetAddress local) {
        return externalTraffic
                || local.isLoopbackAddress()
                || local.getHostAddress().equals(bridgeAddress());
    }

    /** All ranges of Services. */
    List<String> networks() {
        return balancerNetwork == null
                ? List.of(serviceNetwork)
                : List.of(serviceNetwork, balancerNetwork);
    }

    private static void requireRange(String name, String range) {
        if (!Ipv4Addresses.isRange(range)) {
            throw new IllegalArgumentException(
                    name + " must be a range such as 10.244.0.0/16, is " + range);
        }
    }
}
