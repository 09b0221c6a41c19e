package dev.kaptan.network.route;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.proxy.IpAddresses;

import io.fabric8.kubernetes.api.model.Node;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The Pod CIDRs of other hosts.
 *
 * @param addresses the host's primary address for each Pod CIDR, which may be of the other family
 */
record RemotePodCidrs(Map<String, String> addresses) {

    static final RemotePodCidrs NONE = new RemotePodCidrs(Map.of());

    RemotePodCidrs {
        addresses = Map.copyOf(addresses);
    }

    /**
     * Collects the Pod CIDRs of other hosts' Nodes. Ignores Nodes without a valid InternalIP or
     * whose Pod CIDR is outside the cluster's.
     *
     * @param localNodes the names of this host's Nodes
     * @param podNetwork the cluster's Pod CIDR
     */
    static RemotePodCidrs of(Collection<Node> nodes, Set<String> localNodes, String podNetwork) {
        return new RemotePodCidrs(addresses(nodes, name -> !localNodes.contains(name), podNetwork));
    }

    /**
     * Returns this host's first Pod CIDR with the host's address, or null if its Nodes have none
     * yet.
     */
    static Map.@Nullable Entry<String, String> localEntry(
            Collection<Node> nodes, Set<String> localNodes, String podNetwork) {
        return addresses(nodes, localNodes::contains, podNetwork).firstEntry();
    }

    private static TreeMap<String, String> addresses(
            Collection<Node> nodes, Predicate<String> names, String podNetwork) {
        var addresses = new TreeMap<String, String>();
        for (var node : nodes) {
            var address = address(node);
            if (names.test(node.getMetadata().getName()) && isHostAddress(address, podNetwork)) {
                ranges(node)
                        .filter(range -> IpAddresses.isPartOf(range, podNetwork))
                        .forEach(range ->
                                addresses.putIfAbsent(
                                        IpPrefix.parse(range).masked().toString(),
                                        IpAddress.canonical(address)));
            }
        }
        return addresses;
    }

    private static Stream<String> ranges(Node node) {
        var spec = node.getSpec();
        return spec == null
                ? Stream.of()
                : Stream.concat(Stream.ofNullable(spec.getPodCIDR()), spec.getPodCIDRs().stream());
    }

    private static String address(Node node) {
        return node.getStatus() == null || node.getStatus().getAddresses() == null
                ? ""
                : node.getStatus().getAddresses().stream()
                        .filter(each -> "InternalIP".equals(each.getType()))
                        .flatMap(each -> Stream.ofNullable(each.getAddress()))
                        .findFirst()
                        .orElse("");
    }

    private static boolean isHostAddress(String address, String podNetwork) {
        return IpAddresses.canonical(IpFamily.of(address), address) != null
                && !IpAddresses.isWithin(address, "::/96")
                && !address.startsWith("127.")
                && !address.startsWith("0.")
                && !IpAddresses.isWithin(address, podNetwork);
    }
}
