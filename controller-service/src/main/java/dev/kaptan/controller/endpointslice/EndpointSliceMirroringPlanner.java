package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointSubset;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Plans the EndpointSlices that mirror a user-managed Endpoints object. Reads only a snapshot,
 * never the API.
 */
final class EndpointSliceMirroringPlanner {
    static final String MANAGER = "endpointslicemirroring-controller.k8s.io";

    /** Upstream's mirroring-max-endpoints-per-subset; further endpoints are omitted. */
    static final int MAX_ENDPOINTS_PER_SUBSET = 1000;

    private static final List<String> NOT_COPIED =
            List.of(
                    "kubectl.kubernetes.io/last-applied-configuration",
                    "endpoints.kubernetes.io/last-change-trigger-time");

    private EndpointSliceMirroringPlanner() {}

    /**
     * Returns the writes to make.
     *
     * @param endpoints null if nothing should be mirrored
     * @param existing the Service's slices that this controller manages
     */
    static List<EndpointSliceStep> plan(
            @Nullable Endpoints endpoints, List<EndpointSlice> existing) {
        var left = new ArrayList<>(existing);
        var missing = new ArrayList<EndpointSlice>();
        for (var desired : endpoints == null ? Set.<EndpointSlice>of() : slices(endpoints)) {
            if (removeFirstMatch(left, slice -> same(slice, desired)) == null) {
                missing.add(desired);
            }
        }
        var steps = new ArrayList<EndpointSliceStep>();
        for (var desired : missing) {
            var reused =
                    removeFirstMatch(
                            left, slice -> slice.getAddressType().equals(desired.getAddressType()));
            steps.add(
                    reused == null
                            ? new EndpointSliceStep.Create(desired)
                            : new EndpointSliceStep.Update(withContentOf(reused, desired)));
        }
        left.forEach(slice -> steps.add(new EndpointSliceStep.Delete(slice)));
        return steps;
    }

    /** Removes and returns the first matching slice; null if none matches. */
    private static @Nullable EndpointSlice removeFirstMatch(
            List<EndpointSlice> slices, Predicate<EndpointSlice> fits) {
        var found = slices.stream().filter(fits).findFirst().orElse(null);
        slices.remove(found);
        return found;
    }

    private static boolean same(EndpointSlice slice, EndpointSlice desired) {
        return withContentOf(slice, desired).equals(slice);
    }

    private static EndpointSlice withContentOf(EndpointSlice slice, EndpointSlice content) {
        return new EndpointSliceBuilder(slice)
                .editMetadata()
                .withLabels(content.getMetadata().getLabels())
                .withAnnotations(content.getMetadata().getAnnotations())
                .endMetadata()
                .withAddressType(content.getAddressType())
                .withPorts(content.getPorts())
                .withEndpoints(content.getEndpoints())
                .build();
    }

    /** Builds the slices for the subsets; identical subsets share one slice. */
    private static Set<EndpointSlice> slices(Endpoints endpoints) {
        var slices = new LinkedHashSet<EndpointSlice>();
        for (var subset : endpoints.getSubsets()) {
            for (var type : List.of("IPv4", "IPv6")) {
                var mirrored = mirrored(subset, type);
                if (!mirrored.isEmpty()) {
                    slices.add(slice(endpoints, subset, type, mirrored));
                }
            }
        }
        return slices;
    }

    private static List<Endpoint> mirrored(EndpointSubset subset, String type) {
        var endpoints = new ArrayList<Endpoint>();
        subset.getAddresses().stream()
                .filter(address -> type(address).equals(type))
                .forEach(address -> endpoints.add(endpoint(address, true)));
        subset.getNotReadyAddresses().stream()
                .filter(address -> type(address).equals(type))
                .forEach(address -> endpoints.add(endpoint(address, false)));
        return endpoints.subList(0, Math.min(endpoints.size(), MAX_ENDPOINTS_PER_SUBSET));
    }

    private static String type(EndpointAddress address) {
        return IpFamily.of(address.getIp()).toString();
    }

    private static Endpoint endpoint(EndpointAddress address, boolean ready) {
        return new EndpointBuilder()
                .withAddresses(IpAddress.canonical(address.getIp()))
                .withHostname(address.getHostname())
                .withNodeName(address.getNodeName())
                .withTargetRef(address.getTargetRef())
                .withNewConditions()
                .withReady(ready)
                .endConditions()
                .build();
    }

    private static EndpointSlice slice(
            Endpoints endpoints, EndpointSubset subset, String type, List<Endpoint> mirrored) {
        var metadata = endpoints.getMetadata();
        var labels = copy(metadata.getLabels());
        labels.put(EndpointSliceFactory.SERVICE_NAME, metadata.getName());
        labels.put(EndpointSliceFactory.MANAGED_BY, MANAGER);
        var annotations = copy(metadata.getAnnotations());
        annotations.keySet().removeAll(NOT_COPIED);
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withGenerateName(metadata.getName() + "-")
                .withNamespace(metadata.getNamespace())
                .withLabels(labels)
                .withAnnotations(annotations)
                .withOwnerReferences(OwnerReferences.controllerReference(endpoints))
                .endMetadata()
                .withAddressType(type)
                .withPorts(
                        subset.getPorts().stream()
                                .map(EndpointSliceMirroringPlanner::port)
                                .toList())
                .withEndpoints(mirrored)
                .build();
    }

    private static Map<String, String> copy(@Nullable Map<String, String> map) {
        return new HashMap<>(map == null ? Map.of() : map);
    }

    private static EndpointPort port(io.fabric8.kubernetes.api.model.EndpointPort port) {
        return new EndpointPort(
                port.getAppProtocol(),
                Objects.requireNonNullElse(port.getName(), ""),
                port.getPort(),
                Objects.requireNonNullElse(port.getProtocol(), "TCP"));
    }
}
