package dev.kaptan.network.proxy;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.ForNode;
import io.fabric8.kubernetes.api.model.discovery.v1.ForZone;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Where this host is, for Services with a {@code trafficDistribution}. Hints count only if every
 * ready endpoint has one of the kind, and one of them is for this host (KEP-2433, KEP-3015).
 *
 * @param zone of this host; empty if it has none
 */
record TopologyHints(Set<String> nodes, Supplier<String> zone) {

    /** The endpoints of a Service that this host prefers: all of them without useful hints. */
    Predicate<Endpoint> near(List<Endpoint> endpoints) {
        var ready = endpoints.stream().filter(TopologyHints::isReady).toList();
        if (isUseful(ready, TopologyHints::forNodes, nodes)) {
            return endpoint -> meets(forNodes(endpoint), nodes);
        }
        var here = Set.of(zone.get());
        return isUseful(ready, TopologyHints::forZones, here)
                ? endpoint -> meets(forZones(endpoint), here)
                : endpoint -> true;
    }

    private static boolean isUseful(
            List<Endpoint> ready, Function<Endpoint, List<String>> hints, Set<String> here) {
        return ready.stream().noneMatch(each -> hints.apply(each).isEmpty())
                && ready.stream().anyMatch(each -> meets(hints.apply(each), here));
    }

    private static boolean meets(List<String> hints, Set<String> here) {
        return hints.stream().anyMatch(here::contains);
    }

    private static boolean isReady(Endpoint endpoint) {
        var conditions = endpoint.getConditions();
        return conditions == null || !Boolean.FALSE.equals(conditions.getReady());
    }

    private static List<String> forNodes(Endpoint endpoint) {
        var hints = endpoint.getHints();
        return hints == null
                ? List.of()
                : hints.getForNodes().stream().map(ForNode::getName).toList();
    }

    private static List<String> forZones(Endpoint endpoint) {
        var hints = endpoint.getHints();
        return hints == null
                ? List.of()
                : hints.getForZones().stream().map(ForZone::getName).toList();
    }
}
