package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.UserNamespace;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The service proxy's settings for one IP family on one host.
 *
 * @param table the name of the proxy's nftables table
 * @param podNetwork the cluster's Pod CIDR, which determines the family
 * @param serviceNetwork the CIDR of cluster IPs
 * @param balancerNetwork the CIDR of LoadBalancer addresses, or null if it is managed externally
 * @param nodes the Nodes on this host, which may be several
 * @param dns null if the host runs no DNS server for its Pods
 * @param externalTraffic whether new connections from interfaces other than the Pod bridge may
 *     reach Pods and Services
 * @param rewritesPackets whether rules may set addresses without NAT, which recent kernels allow
 *     only in the initial user namespace. Without that, only a cluster without root serves ports on
 *     loopback
 * @param dualStack whether a second proxy serves the other family
 * @param nodeNetwork the CIDR of the nodes in network namespaces of this host, whose gateway it is;
 *     or null
 */
public record ProxySettings(
        String table,
        String podNetwork,
        String serviceNetwork,
        @Nullable String balancerNetwork,
        Set<String> nodes,
        @Nullable HostDns dns,
        boolean externalTraffic,
        boolean rewritesPackets,
        boolean dualStack,
        @Nullable String nodeNetwork) {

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
        requireRange(IpFamily.of(podNetwork), "podNetwork", podNetwork);
        requireRange(IpFamily.of(podNetwork), "serviceNetwork", serviceNetwork);
        if (balancerNetwork != null) {
            requireRange(IpFamily.of(podNetwork), "balancerNetwork", balancerNetwork);
        }
        nodes = Set.copyOf(nodes);
    }

    /** Creates the settings of a single-stack cluster, for the user namespace of this process. */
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
                UserNamespace.isInitial(),
                false,
                null);
    }

    public IpFamily family() {
        return IpFamily.of(podNetwork);
    }

    /**
     * Returns the host's address on the Pod bridge, which is the first address of the Pod network.
     */
    public String bridgeAddress() {
        return bridgeAddress(podNetwork);
    }

    /** Returns the {@link #bridgeAddress()} of a network, or of the first of a dual-stack pair. */
    public static String bridgeAddress(String podNetwork) {
        return IpPrefix.parseOnePerFamily(podNetwork).getFirst().at(1).toString();
    }

    /**
     * Returns the addresses on which the agent listens for a node port that it serves itself. If
     * external traffic is disabled, they are loopback and the bridges. The wildcard address covers
     * both families.
     */
    List<String> listenAddresses() {
        return externalTraffic
                ? List.of("0.0.0.0")
                : Stream.concat(
                                Stream.of(IpAddresses.loopback(family())),
                                bridgedNetworks().map(each -> bridgeAddress(each)))
                        .toList();
    }

    /** Returns the CIDRs behind this host's bridges, whose traffic is not external. */
    Stream<String> bridgedNetworks() {
        return Stream.concat(Stream.of(podNetwork), Stream.ofNullable(nodeNetwork));
    }

    /** Returns all Service CIDRs. */
    List<String> networks() {
        return balancerNetwork == null
                ? List.of(serviceNetwork)
                : List.of(serviceNetwork, balancerNetwork);
    }

    private static void requireRange(IpFamily family, String name, String range) {
        var parsed = IpPrefix.parseOrNull(range);
        if (parsed == null || parsed.family() != family) {
            throw new IllegalArgumentException(
                    "%s must be a CIDR such as %s, but is %s"
                            .formatted(
                                    name,
                                    family.select("10.244.0.0/16", "fd00:10:244::/56"),
                                    range));
        }
    }
}
