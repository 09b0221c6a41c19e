package dev.kaptan.network.proxy;

import dev.kaptan.linux.UserNamespace;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * The service proxy's settings for one host.
 *
 * @param table the name of the proxy's nftables table in the {@code ip} family
 * @param podNetwork the cluster's Pod CIDR
 * @param serviceNetwork the CIDR of cluster IPs
 * @param balancerNetwork the CIDR of LoadBalancer addresses, or null if it is managed externally
 * @param nodes the Nodes on this host, which may be several
 * @param dns null if the host runs no DNS server for its Pods
 * @param externalTraffic whether new connections from interfaces other than the Pod bridge may
 *     reach Pods and Services
 * @param rewritesPackets whether rules may set addresses without NAT, which recent kernels allow
 *     only in the initial user namespace. Without that, ports are not served on 127.0.0.1
 */
public record ProxySettings(
        String table,
        String podNetwork,
        String serviceNetwork,
        @Nullable String balancerNetwork,
        Set<String> nodes,
        @Nullable HostDns dns,
        boolean externalTraffic,
        boolean rewritesPackets) {

    /**
     * The host's DNS server, which serves its Pods when the cluster DNS Service has no endpoints.
     *
     * @param address the Service's cluster IP
     * @param port the server's port on {@link #bridgeAddress}
     */
    public record HostDns(String address, int port) {}

    public ProxySettings {
        if (!table.matches("[a-zA-Z][a-zA-Z0-9_]*")) {
            throw new IllegalArgumentException("table must be a plain identifier, but is " + table);
        }
        requireRange("podNetwork", podNetwork);
        requireRange("serviceNetwork", serviceNetwork);
        if (balancerNetwork != null) {
            requireRange("balancerNetwork", balancerNetwork);
        }
        nodes = Set.copyOf(nodes);
    }

    /** Creates the settings for the user namespace of this process. */
    public ProxySettings(
            String table,
            String podNetwork,
            String serviceNetwork,
            @Nullable String balancerNetwork,
            Set<String> nodes,
            @Nullable HostDns dns,
            boolean externalTraffic) {
        this(
                table,
                podNetwork,
                serviceNetwork,
                balancerNetwork,
                nodes,
                dns,
                externalTraffic,
                UserNamespace.isInitial());
    }

    /**
     * Returns the host's address on the Pod bridge, which is the first address of the Pod network.
     */
    public String bridgeAddress() {
        return bridgeAddress(podNetwork);
    }

    /** Returns the {@link #bridgeAddress()} of a Pod network. */
    public static String bridgeAddress(String podNetwork) {
        return Ipv4Addresses.text(Ipv4Addresses.number(Ipv4Addresses.first(podNetwork)) + 1);
    }

    /**
     * Returns the addresses on which the agent listens for a node port that it serves itself. If
     * external traffic is disabled, they are loopback and the Pod bridge.
     */
    List<String> listenAddresses() {
        return externalTraffic ? List.of("0.0.0.0") : List.of("127.0.0.1", bridgeAddress());
    }

    /** Returns all Service CIDRs. */
    List<String> networks() {
        return balancerNetwork == null
                ? List.of(serviceNetwork)
                : List.of(serviceNetwork, balancerNetwork);
    }

    private static void requireRange(String name, String range) {
        if (!Ipv4Addresses.isCidr(range)) {
            throw new IllegalArgumentException(
                    name + " must be a CIDR such as 10.244.0.0/16, but is " + range);
        }
    }
}
