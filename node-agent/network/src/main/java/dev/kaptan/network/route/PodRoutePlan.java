package dev.kaptan.network.route;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;

/**
 * Describes how this host reaches the Pods on other hosts.
 *
 * @param remote the other hosts and their Pod CIDRs
 * @param tunnelled the hosts reached through the tunnel; the others use direct routes
 * @param tunnel null if no tunnel is needed or this host has no addresses yet
 */
record PodRoutePlan(RemotePodCidrs remote, Set<String> tunnelled, @Nullable VxlanTunnel tunnel) {

    static final PodRoutePlan NONE = new PodRoutePlan(RemotePodCidrs.NONE, Set.of(), null);

    /**
     * Chooses a direct route or the tunnel for each host. Both ends choose the same, because the
     * choice depends on whether a router is between them. A Pod CIDR of another family than its
     * host's address always needs the tunnel.
     *
     * @param network this host's subnet, or null if unknown, for example before its Node has an
     *     address
     * @param tunnel the tunnel to use if one is needed
     */
    static PodRoutePlan plan(
            RemotePodCidrs remote,
            PodNetworkMode mode,
            @Nullable LocalSubnet network,
            @Nullable VxlanTunnel tunnel) {
        var tunnelled =
                remote.addresses().entrySet().stream()
                        .filter(route ->
                                IpFamily.of(route.getKey()) != IpFamily.of(route.getValue())
                                        || switch (mode) {
                                            case AUTO ->
                                                    network != null
                                                            && !network.contains(route.getValue());
                                            case ROUTES -> false;
                                            case VXLAN -> true;
                                        })
                        .map(Map.Entry::getValue)
                        .collect(toUnmodifiableSet());
        return new PodRoutePlan(remote, tunnelled, tunnelled.isEmpty() ? null : tunnel);
    }

    boolean isEmpty() {
        return remote.equals(RemotePodCidrs.NONE);
    }

    Set<String> ranges() {
        return remote.addresses().keySet();
    }
}
