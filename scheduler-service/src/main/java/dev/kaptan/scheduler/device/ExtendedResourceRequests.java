package dev.kaptan.scheduler.device;

import dev.kaptan.client.resource.ResourceLists;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequestBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestBuilder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts a Pod's requests for extended resources to device requests, which have upstream's names.
 * An init container reuses the devices of containers that do not run at the same time.
 */
final class ExtendedResourceRequests {

    private final List<Container> containers = new ArrayList<>();
    private final int initContainers;
    private final List<DeviceRequest> requests = new ArrayList<>();
    private final List<ContainerExtendedResourceRequest> mappings = new ArrayList<>();

    /**
     * @param classes the DeviceClass of each resource to convert
     */
    ExtendedResourceRequests(PodSpec spec, Map<String, String> classes) {
        containers.addAll(spec.getInitContainers());
        containers.addAll(spec.getContainers());
        initContainers = spec.getInitContainers().size();
        new TreeMap<>(classes).forEach(this::addResource);
        requests.sort(Comparator.comparing(DeviceRequest::getName));
    }

    List<DeviceRequest> requests() {
        return requests;
    }

    List<ContainerExtendedResourceRequest> mappings() {
        return mappings;
    }

    private void addResource(String resource, String deviceClass) {
        var lasting = new TreeMap<Integer, DeviceRequest>();
        for (int i = 0; i < containers.size(); i++) {
            long amount = amount(containers.get(i), resource);
            if (amount > 0 && !endsEarly(i)) {
                DeviceRequest request = request(name(i, resource), deviceClass, amount);
                lasting.put(i, request);
                requests.add(request);
                map(containers.get(i), resource, request);
            }
        }
        var lacking = new TreeMap<Integer, Long>();
        for (int i = 0; i < initContainers; i++) {
            long missing =
                    endsEarly(i)
                            ? reuse(lasting.tailMap(i).values(), containers.get(i), resource)
                            : 0;
            if (missing > 0) {
                lacking.put(i, missing);
            }
        }
        if (!lacking.isEmpty()) {
            var largest = Collections.max(lacking.entrySet(), Map.Entry.comparingByValue());
            DeviceRequest shared =
                    request(name(largest.getKey(), resource), deviceClass, largest.getValue());
            requests.add(shared);
            lacking.keySet().forEach(i -> map(containers.get(i), resource, shared));
        }
    }

    /** Returns whether a container ends before the next one starts. */
    private boolean endsEarly(int container) {
        return container < initContainers
                && !"Always".equals(containers.get(container).getRestartPolicy());
    }

    /** Returns how many devices the container still lacks. */
    private long reuse(Collection<DeviceRequest> later, Container container, String resource) {
        long missing = amount(container, resource);
        for (DeviceRequest request : later) {
            if (missing > 0) {
                map(container, resource, request);
                missing -= request.getExactly().getCount();
            }
        }
        return missing;
    }

    private static long amount(Container container, String resource) {
        var resources = container.getResources();
        return resources == null
                ? 0
                : ResourceLists.resources(resources.getRequests()).extended(resource);
    }

    private String name(int container, String resource) {
        var names = new TreeSet<>(containers.get(container).getResources().getRequests().keySet());
        return "container-%d-request-%d".formatted(container, names.headSet(resource).size());
    }

    private static DeviceRequest request(String name, String deviceClass, long count) {
        return new DeviceRequestBuilder()
                .withName(name)
                .withNewExactly()
                .withDeviceClassName(deviceClass)
                .withAllocationMode("ExactCount")
                .withCount(count)
                .endExactly()
                .build();
    }

    private void map(Container container, String resource, DeviceRequest request) {
        mappings.add(
                new ContainerExtendedResourceRequestBuilder()
                        .withContainerName(container.getName())
                        .withResourceName(resource)
                        .withRequestName(request.getName())
                        .build());
    }
}
