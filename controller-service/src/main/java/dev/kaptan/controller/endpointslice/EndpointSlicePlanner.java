package dev.kaptan.controller.endpointslice;

import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.controller.services.TargetPortResolver;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHintsBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Plans the EndpointSlices that publish a Service's Pods. Reads only a snapshot, never the API.
 *
 * <p>It changes as few slices as possible, because each change is sent to every node. Existing
 * endpoints stay in their slices. New endpoints first fill slices that are already changing, and
 * then the fullest slice that has room for the rest.
 */
final class EndpointSlicePlanner {
    /** Upstream's max-endpoints-per-slice. */
    static final int MAX_ENDPOINTS_PER_SLICE = 100;

    private final EndpointSliceFactory template;
    private final Deque<EndpointSlice> created = new ArrayDeque<>();
    private final List<EndpointSlice> updated = new ArrayList<>();
    private final Deque<EndpointSlice> deleted = new ArrayDeque<>();

    private EndpointSlicePlanner(Service service, IpFamily family) {
        template = new EndpointSliceFactory(service, family);
    }

    /**
     * Returns the writes to make.
     *
     * @param pods the Pods that the Service selects
     * @param existing the Service's slices that this controller manages
     */
    static List<EndpointSliceStep> plan(
            Service service,
            List<Pod> pods,
            Function<String, @Nullable Node> nodes,
            List<EndpointSlice> existing) {
        return plan(service, pods, nodes, existing, family -> Map.of());
    }

    /**
     * Like the other {@code plan}, with the zone hints of {@link TopologyAwareHints} by Pod UID.
     */
    static List<EndpointSliceStep> plan(
            Service service,
            List<Pod> pods,
            Function<String, @Nullable Node> nodes,
            List<EndpointSlice> existing,
            Function<IpFamily, Map<String, String>> zoneHints) {
        var steps = new ArrayList<EndpointSliceStep>();
        var left = new ArrayList<>(existing);
        for (var family : ServiceEndpointRules.families(service)) {
            var groups = grouped(service, family, pods, nodes);
            var hints = zoneHints.apply(family);
            for (var group : groups.values()) {
                hints.forEach((uid, zone) -> hint(group.get(uid), zone));
            }
            var planner = new EndpointSlicePlanner(service, family);
            planner.run(groups, left.stream().filter(slice -> hasFamily(slice, family)).toList());
            left.removeIf(slice -> hasFamily(slice, family));
            steps.addAll(planner.steps());
        }
        left.forEach(slice -> steps.add(new EndpointSliceStep.Delete(slice)));
        return steps;
    }

    static boolean hasFamily(EndpointSlice slice, IpFamily family) {
        return family.toString().equals(slice.getAddressType());
    }

    private static void hint(@Nullable Endpoint endpoint, String zone) {
        if (endpoint != null) {
            endpoint.setHints(new EndpointHintsBuilder().addNewForZone(zone).build());
        }
    }

    /** Returns the endpoints of all slices of a family that the Service should have. */
    static List<Endpoint> endpoints(
            Service service,
            IpFamily family,
            List<Pod> pods,
            Function<String, @Nullable Node> nodes) {
        return grouped(service, family, pods, nodes).values().stream()
                .flatMap(group -> group.values().stream())
                .toList();
    }

    /**
     * Groups endpoints by ports and then by Pod, because the endpoints of a slice share their
     * ports.
     */
    private static Map<List<TargetPortResolver.ResolvedPort>, Map<String, Endpoint>> grouped(
            Service service,
            IpFamily family,
            List<Pod> pods,
            Function<String, @Nullable Node> nodes) {
        Map<List<TargetPortResolver.ResolvedPort>, Map<String, Endpoint>> groups =
                new LinkedHashMap<>();
        for (var pod : pods) {
            if (PodEndpointConverter.isPublishable(pod, family)) {
                var nodeName = pod.getSpec().getNodeName();
                var node = nodeName == null ? null : nodes.apply(nodeName);
                groups.computeIfAbsent(
                                TargetPortResolver.resolve(pod, service),
                                ports -> new LinkedHashMap<>())
                        .put(
                                pod.getMetadata().getUid(),
                                PodEndpointConverter.of(pod, family, service, node));
            }
        }
        return groups;
    }

    private void run(
            Map<List<TargetPortResolver.ResolvedPort>, Map<String, Endpoint>> groups,
            List<EndpointSlice> existing) {
        Map<List<TargetPortResolver.ResolvedPort>, List<EndpointSlice>> byPorts = new HashMap<>();
        for (var slice : existing) {
            byPorts.computeIfAbsent(EndpointSliceFactory.ports(slice), ports -> new ArrayList<>())
                    .add(slice);
        }
        groups.forEach((ports, desired) -> {
            var slices = byPorts.remove(ports);
            fill(ports, desired, slices == null ? List.of() : slices);
        });
        byPorts.values().forEach(deleted::addAll);
        if (deleted.size() == existing.size() && created.isEmpty()) {
            keepPlaceholder();
        }
    }

    /**
     * Keeps one empty slice for a Service without endpoints, so that clients can tell that the
     * Service has been synced.
     */
    private void keepPlaceholder() {
        if (deleted.size() == 1 && isPlaceholder(deleted.getFirst())) {
            deleted.clear();
        } else {
            created.add(template.create(List.of(), List.of()));
        }
    }

    private boolean isPlaceholder(EndpointSlice slice) {
        return slice.getEndpoints().isEmpty()
                && slice.getPorts().isEmpty()
                && template.hasLabels(slice);
    }

    /** Returns the writes, merging each pair of a deletion and a creation into one update. */
    private List<EndpointSliceStep> steps() {
        while (!deleted.isEmpty() && !created.isEmpty()) {
            updated.add(template.replace(deleted.removeFirst(), created.removeLast()));
        }
        var steps = new ArrayList<EndpointSliceStep>();
        created.forEach(slice -> steps.add(new EndpointSliceStep.Create(slice)));
        updated.forEach(slice -> steps.add(new EndpointSliceStep.Update(slice)));
        deleted.forEach(slice -> steps.add(new EndpointSliceStep.Delete(slice)));
        return steps;
    }

    private void fill(
            List<TargetPortResolver.ResolvedPort> ports,
            Map<String, Endpoint> desired,
            List<EndpointSlice> slices) {
        var missing = new LinkedHashMap<>(desired);
        Map<EndpointSlice, List<Endpoint>> changed = new LinkedHashMap<>();
        Map<EndpointSlice, List<Endpoint>> unchanged = new LinkedHashMap<>();
        for (var slice : slices) {
            var kept = retainDesired(slice, missing);
            if (kept.isEmpty()) {
                deleted.add(slice);
            } else {
                boolean same = kept.equals(slice.getEndpoints()) && template.hasLabels(slice);
                (same ? unchanged : changed).put(slice, kept);
            }
        }
        var rest = new ArrayList<>(missing.values());
        changed.values().forEach(endpoints -> move(rest, endpoints));
        while (!rest.isEmpty()) {
            var fullest =
                    rest.size() < MAX_ENDPOINTS_PER_SLICE ? fullest(unchanged, rest.size()) : null;
            var endpoints = fullest == null ? null : unchanged.remove(fullest);
            if (fullest == null || endpoints == null) {
                var fresh = new ArrayList<Endpoint>();
                move(rest, fresh);
                created.add(template.create(ports, fresh));
            } else {
                move(rest, endpoints);
                changed.put(fullest, endpoints);
            }
        }
        changed.forEach((slice, endpoints) -> updated.add(template.update(slice, endpoints)));
    }

    /** Moves endpoints from {@code rest} to {@code endpoints} until the slice is full. */
    private static void move(List<Endpoint> rest, List<Endpoint> endpoints) {
        int capacity = Math.clamp(MAX_ENDPOINTS_PER_SLICE - endpoints.size(), 0, rest.size());
        var added = rest.subList(0, capacity);
        endpoints.addAll(added);
        added.clear();
    }

    private static @Nullable EndpointSlice fullest(
            Map<EndpointSlice, List<Endpoint>> slices, int more) {
        return slices.entrySet().stream()
                .filter(entry -> entry.getValue().size() + more <= MAX_ENDPOINTS_PER_SLICE)
                .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /**
     * Returns the slice's endpoints that are still desired, with their current content. Removes
     * them from {@code missing}.
     */
    private static List<Endpoint> retainDesired(
            EndpointSlice slice, Map<String, Endpoint> missing) {
        var kept = new ArrayList<Endpoint>();
        for (var endpoint : slice.getEndpoints()) {
            var target = endpoint.getTargetRef();
            var now = target == null ? null : missing.remove(target.getUid());
            if (now != null) {
                kept.add(now);
            }
        }
        return kept;
    }
}
