package dev.kaptan.scheduler.device;

import dev.kaptan.client.resource.ResourceLists;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequestBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestBuilder;

import java.util.ArrayList;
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
        var reusable = new ArrayList<DeviceRequest>();
        for (int i = containers.size() - 1; i >= 0; i--) {
            Container container = containers.get(i);
            boolean isSidecar = i < initContainers && "Always".equals(container.getRestartPolicy());
            long missing = amount(container, resource);
            if (i < initContainers && !isSidecar) {
                missing = reuse(reusable, container, resource, missing);
            }
            if (missing > 0) {
                DeviceRequest request = request(name(i, resource), deviceClass, missing);
                requests.add(request);
                map(container, resource, request);
                if (!isSidecar) {
                    reusable.add(request);
                }
            }
        }
    }

    /** Returns how many devices the container still lacks. */
    private long reuse(
            List<DeviceRequest> reusable, Container container, String resource, long amount) {
        long missing = amount;
        for (DeviceRequest request : reusable) {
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
