package dev.kaptan.agent.resize;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The resources allocated to a resized Pod. Both maps are empty if the Pod was never resized.
 *
 * @param allocated the allocated resources by container name
 * @param applied the resources that a resize applied to running containers, by container ID
 */
record PodAllocation(
        Map<String, ResizableResources> allocated, Map<String, ResizableResources> applied) {

    static final PodAllocation NONE = new PodAllocation(Map.of(), Map.of());

    private static final String ALLOCATED_PREFIX = "given.";
    private static final String APPLIED_PREFIX = "applied.";

    PodAllocation {
        allocated = Map.copyOf(allocated);
        applied = Map.copyOf(applied);
    }

    /** Returns the Pod with the resources in its spec replaced by the allocated ones. */
    Pod applyTo(Pod pod) {
        if (PodContainer.all(pod).stream().allMatch(this::matches)) {
            return pod;
        }
        var copy = new PodBuilder(pod).build();
        var podLevel = pod.getSpec().getResources();
        if (podLevel != null) {
            allocated.values().stream()
                    .findAny()
                    .ifPresent(size -> copy.getSpec().setResources(size.applyToPod(podLevel)));
        }
        copy.getSpec().setContainers(sized(copy.getSpec().getContainers()));
        copy.getSpec().setInitContainers(sized(copy.getSpec().getInitContainers()));
        return copy;
    }

    private boolean matches(PodContainer container) {
        var size = allocated.get(container.name());
        return size == null || size.isEquivalentTo(ResizableResources.of(container));
    }

    private List<Container> sized(List<Container> containers) {
        for (var container : containers) {
            var size = allocated.get(container.getName());
            if (size != null) {
                container.setResources(size.applyTo(container.getResources()));
            }
        }
        return containers;
    }

    PodAllocation withApplied(String containerId, ResizableResources size) {
        var all = new HashMap<>(applied);
        all.put(containerId, size);
        return new PodAllocation(allocated, all);
    }

    Properties write() {
        var properties = new Properties();
        allocated.forEach(
                (name, size) -> properties.setProperty(ALLOCATED_PREFIX + name, size.text()));
        applied.forEach((id, size) -> properties.setProperty(APPLIED_PREFIX + id, size.text()));
        return properties;
    }

    static PodAllocation read(Properties properties) {
        return new PodAllocation(
                part(properties, ALLOCATED_PREFIX), part(properties, APPLIED_PREFIX));
    }

    private static Map<String, ResizableResources> part(Properties properties, String prefix) {
        var part = new HashMap<String, ResizableResources>();
        properties.stringPropertyNames().stream()
                .filter(name -> name.startsWith(prefix))
                .forEach(name ->
                        part.put(
                                name.substring(prefix.length()),
                                ResizableResources.parse(properties.getProperty(name))));
        return part;
    }
}
