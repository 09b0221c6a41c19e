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
 * Applies EndpointSlice topology hints for Services with a {@code trafficDistribution}. Node or
 * zone hints apply only if every ready endpoint has them and at least one names this host's Node or
 * zone (KEP-2433, KEP-3015).
 *
 * @param zone supplies this host's zone, or an empty string
 */
record TopologyHints(Set<String> nodes, Supplier<String> zone) {

    /**
     * Returns a predicate for the endpoints that this host prefers. It matches all if the hints do
     * not apply.
     */
    Predicate<Endpoint> preferred(List<Endpoint> endpoints) {
        var ready = endpoints.stream().filter(TopologyHints::isReady).toList();
        if (areUsable(ready, TopologyHints::forNodes, nodes)) {
            return endpoint -> matchesAny(forNodes(endpoint), nodes);
        }
        var here = Set.of(zone.get());
        return areUsable(ready, TopologyHints::forZones, here)
                ? endpoint -> matchesAny(forZones(endpoint), here)
                : endpoint -> true;
    }

    private static boolean areUsable(
            List<Endpoint> ready, Function<Endpoint, List<String>> hints, Set<String> here) {
        return ready.stream().noneMatch(each -> hints.apply(each).isEmpty())
                && ready.stream().anyMatch(each -> matchesAny(hints.apply(each), here));
    }

    private static boolean matchesAny(List<String> hints, Set<String> here) {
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
