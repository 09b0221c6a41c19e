package dev.kaptan.network.route;

import static java.util.stream.Collectors.toUnmodifiableSet;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * How this machine reaches the Pods of others.
 *
 * @param far the other machines
 * @param tunnelled those that are reached by the tunnel; all others by a route
 * @param tunnel null where none is needed, or this machine has not got its addresses yet
 */
record PodRoutePlan(RemotePodCidrs far, Set<String> tunnelled, @Nullable VxlanTunnel tunnel) {

    static final PodRoutePlan NONE = new PodRoutePlan(RemotePodCidrs.NONE, Set.of(), null);

    /**
     * Chooses between route and tunnel. Both ends choose the same, since a router is between them
     * or not. Pure.
     *
     * @param network of this machine's address; null where it is unknown, as it is before the
     *     machine's Node has an address
     * @param tunnel that could be made
     */
    static PodRoutePlan plan(
            RemotePodCidrs far,
            PodNetworkMode mode,
            @Nullable LocalSubnet network,
            @Nullable VxlanTunnel tunnel) {
        var tunnelled =
                far.addresses().values().stream()
                        .filter(machine ->
                                switch (mode) {
                                    case AUTO -> network != null && !network.contains(machine);
                                    case ROUTES -> false;
                                    case VXLAN -> true;
                                })
                        .collect(toUnmodifiableSet());
        return new PodRoutePlan(far, tunnelled, tunnelled.isEmpty() ? null : tunnel);
    }

    boolean isEmpty() {
        return far.equals(RemotePodCidrs.NONE);
    }

    Set<String> ranges() {
        return far.addresses().keySet();
    }
}
