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
 * What the node gave a Pod that was resized. A Pod that never was has none.
 *
 * @param given by the name of a container
 * @param applied by container id: what a running container has since it was resized
 */
record PodAllocation(Map<String, ResizableResources> given, Map<String, ResizableResources> applied) {

    static final PodAllocation NONE = new PodAllocation(Map.of(), Map.of());

    private static final String GIVEN = "given.";
    private static final String APPLIED = "applied.";

    PodAllocation {
        given = Map.copyOf(given);
        applied = Map.copyOf(applied);
    }

    /** The Pod with the size that it was given. */
    Pod in(Pod pod) {
        if (PodContainer.all(pod).stream().allMatch(this::has)) {
            return pod;
        }
        var copy = new PodBuilder(pod).build();
        copy.getSpec().setContainers(sized(copy.getSpec().getContainers()));
        copy.getSpec().setInitContainers(sized(copy.getSpec().getInitContainers()));
        return copy;
    }

    private boolean has(PodContainer container) {
        var size = given.get(container.name());
        return size == null || size.same(ResizableResources.of(container));
    }

    private List<Container> sized(List<Container> containers) {
        for (var container : containers) {
            var size = given.get(container.getName());
            if (size != null) {
                container.setResources(size.in(container.getResources()));
            }
        }
        return containers;
    }

    PodAllocation withApplied(String containerId, ResizableResources size) {
        var all = new HashMap<>(applied);
        all.put(containerId, size);
        return new PodAllocation(given, all);
    }

    Properties write() {
        var properties = new Properties();
        given.forEach((name, size) -> properties.setProperty(GIVEN + name, size.text()));
        applied.forEach((id, size) -> properties.setProperty(APPLIED + id, size.text()));
        return properties;
    }

    static PodAllocation read(Properties properties) {
        return new PodAllocation(part(properties, GIVEN), part(properties, APPLIED));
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
