package dev.kaptan.network.route;

import dev.kaptan.network.proxy.Ipv4Addresses;

import io.fabric8.kubernetes.api.model.Node;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The ranges of Pods on other machines.
 *
 * @param addresses of the machines, by range
 */
record RemotePodCidrs(Map<String, String> addresses) {

    static final RemotePodCidrs NONE = new RemotePodCidrs(Map.of());

    RemotePodCidrs {
        addresses = Map.copyOf(addresses);
    }

    /**
     * Nodes that say where they are and have a range within the cluster's. Whatever else a Node
     * claims never becomes a route. Pure.
     *
     * @param own names of this machine's nodes
     * @param podNetwork range of all Pods
     */
    static RemotePodCidrs of(Collection<Node> nodes, Set<String> own, String podNetwork) {
        return new RemotePodCidrs(addresses(nodes, name -> !own.contains(name), podNetwork));
    }

    /** This machine's address by the first range of its nodes; null while they have none. */
    static Map.@Nullable Entry<String, String> here(
            Collection<Node> nodes, Set<String> own, String podNetwork) {
        return addresses(nodes, own::contains, podNetwork).firstEntry();
    }

    private static TreeMap<String, String> addresses(
            Collection<Node> nodes, Predicate<String> names, String podNetwork) {
        var addresses = new TreeMap<String, String>();
        for (var node : nodes) {
            var range = node.getSpec() == null ? null : node.getSpec().getPodCIDR();
            var address = address(node);
            if (names.test(node.getMetadata().getName())
                    && range != null
                    && Ipv4Addresses.isRange(range)
                    && Ipv4Addresses.isPartOf(range, podNetwork)
                    && isOfAMachine(address, podNetwork)) {
                addresses.putIfAbsent(range, address);
            }
        }
        return addresses;
    }

    private static String address(Node node) {
        return node.getStatus() == null || node.getStatus().getAddresses() == null
                ? ""
                : node.getStatus().getAddresses().stream()
                        .filter(each -> "InternalIP".equals(each.getType()))
                        .map(each -> each.getAddress())
                        .findFirst()
                        .orElse("");
    }

    private static boolean isOfAMachine(String address, String podNetwork) {
        return Ipv4Addresses.isAddress(address)
                && !address.startsWith("127.")
                && !address.startsWith("0.")
                && !Ipv4Addresses.isWithin(address, podNetwork);
    }
}
