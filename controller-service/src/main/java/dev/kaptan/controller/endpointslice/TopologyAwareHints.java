package dev.kaptan.controller.endpointslice;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Assigns the ready endpoints of a Service to zones in proportion to the zones' CPUs, for {@code
 * service.kubernetes.io/topology-mode: Auto} (KEP-2433). Has no side effects.
 */
final class TopologyAwareHints {
    /** How much more than its share of the traffic an endpoint may get. */
    private static final double OVERLOAD_THRESHOLD = 0.2;

    private static final String ZONE = "topology.kubernetes.io/zone";

    sealed interface Outcome {
        /**
         * @param zones the zone that each ready endpoint serves, by the UID of its Pod
         */
        record Enabled(Map<String, String> zones) implements Outcome {}

        record Disabled(String reason) implements Outcome {}
    }

    /** What a Node adds to its zone. Either value may be unknown: empty or zero. */
    record ZoneCapacity(String zone, double cpus) {}

    private TopologyAwareHints() {}

    static boolean isRequestedBy(Service service) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(service.getMetadata().getAnnotations(), Map.of());
        var mode =
                annotations.getOrDefault(
                        "service.kubernetes.io/topology-aware-hints",
                        annotations.get("service.kubernetes.io/topology-mode"));
        return "Auto".equals(mode) || "auto".equals(mode);
    }

    /**
     * Returns null for a Node that does not count: one that is not ready or runs the control plane.
     */
    static @Nullable ZoneCapacity capacity(Node node) {
        Map<String, String> labels =
                Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
        var status = node.getStatus();
        if (status == null
                || labels.containsKey("node-role.kubernetes.io/control-plane")
                || labels.containsKey("node-role.kubernetes.io/master")
                || status.getConditions().stream()
                        .noneMatch(each ->
                                "Ready".equals(each.getType())
                                        && "True".equals(each.getStatus()))) {
            return null;
        }
        var cpu = status.getAllocatable() == null ? null : status.getAllocatable().get("cpu");
        return new ZoneCapacity(
                labels.getOrDefault(ZONE, ""),
                cpu == null ? 0 : cpu.getNumericalAmount().doubleValue());
    }

    static Outcome assign(List<Endpoint> endpoints, Collection<Node> nodes) {
        var ready =
                endpoints.stream()
                        .filter(each -> Boolean.TRUE.equals(each.getConditions().getReady()))
                        .sorted(Comparator.comparing(each -> each.getTargetRef().getName()))
                        .toList();
        var shares = shares(nodes);
        if (shares.size() < 2) {
            return new Outcome.Disabled(
                    "Insufficient Node information: allocatable CPU or zone not specified on one or"
                            + " more nodes");
        }
        var counts = " (%d endpoints, %d zones)".formatted(ready.size(), shares.size());
        if (ready.size() < shares.size()) {
            return new Outcome.Disabled("Insufficient number of endpoints" + counts);
        }
        if (shares.values().stream().mapToDouble(share -> minimum(share * ready.size())).sum()
                > ready.size()) {
            return new Outcome.Disabled(
                    "Unable to allocate minimum required endpoints to each zone without exceeding"
                            + " overload threshold"
                            + counts);
        }
        return ready.stream().anyMatch(each -> each.getZone() == null)
                ? new Outcome.Disabled("One or more endpoints do not have a zone specified")
                : new Outcome.Enabled(balance(ready, shares));
    }

    /** Returns each zone's fraction of all CPUs; empty if a Node lacks a zone or CPUs. */
    private static Map<String, Double> shares(Collection<Node> nodes) {
        var capacities =
                nodes.stream().map(TopologyAwareHints::capacity).filter(Objects::nonNull).toList();
        var shares = new TreeMap<String, Double>();
        if (capacities.stream().noneMatch(each -> each.zone().isEmpty() || each.cpus() == 0)) {
            double total = capacities.stream().mapToDouble(ZoneCapacity::cpus).sum();
            capacities.forEach(each -> shares.merge(each.zone(), each.cpus(), Double::sum));
            shares.replaceAll((zone, cpus) -> cpus / total);
        }
        return shares;
    }

    private static double minimum(double fairNumber) {
        return Math.ceil(fairNumber * (1 / (1 + OVERLOAD_THRESHOLD)));
    }

    /**
     * Starts with each endpoint in its own zone, and moves one at a time to where most is missing.
     */
    private static Map<String, String> balance(List<Endpoint> ready, Map<String, Double> shares) {
        var zones = new LinkedHashMap<String, String>();
        var surplus = new TreeMap<String, Double>();
        shares.forEach((zone, share) ->
                surplus.put(zone, -Math.max(share * ready.size(), minimum(share * ready.size()))));
        for (var endpoint : ready) {
            zones.put(endpoint.getTargetRef().getUid(), endpoint.getZone());
            surplus.merge(endpoint.getZone(), 1.0, Double::sum);
        }
        while (true) {
            var giver = Collections.max(surplus.entrySet(), Map.Entry.comparingByValue());
            var taker = Collections.min(surplus.entrySet(), Map.Entry.comparingByValue());
            double spare = giver.getValue();
            double missing = -taker.getValue();
            if (Math.min(spare, missing) < 0.5 || Math.max(spare, missing) < 1) {
                return zones;
            }
            zones.entrySet().stream()
                    .filter(each -> each.getValue().equals(giver.getKey()))
                    .findFirst()
                    .orElseThrow()
                    .setValue(taker.getKey());
            giver.setValue(spare - 1);
            taker.setValue(1 - missing);
        }
    }
}
