package dev.kaptan.agent.resize;

import dev.kaptan.agent.spec.ContainerSize;
import dev.kaptan.agent.spec.PodContainer;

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
record Allocation(Map<String, ContainerSize> given, Map<String, ContainerSize> applied) {

    static final Allocation NONE = new Allocation(Map.of(), Map.of());

    private static final String GIVEN = "given.";
    private static final String APPLIED = "applied.";

    Allocation {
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
        return size == null || size.same(ContainerSize.of(container));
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

    Allocation withApplied(String containerId, ContainerSize size) {
        var all = new HashMap<>(applied);
        all.put(containerId, size);
        return new Allocation(given, all);
    }

    Properties write() {
        var properties = new Properties();
        given.forEach((name, size) -> properties.setProperty(GIVEN + name, size.text()));
        applied.forEach((id, size) -> properties.setProperty(APPLIED + id, size.text()));
        return properties;
    }

    static Allocation read(Properties properties) {
        return new Allocation(part(properties, GIVEN), part(properties, APPLIED));
    }

    private static Map<String, ContainerSize> part(Properties properties, String prefix) {
        var part = new HashMap<String, ContainerSize>();
        properties.stringPropertyNames().stream()
                .filter(name -> name.startsWith(prefix))
                .forEach(name ->
                        part.put(
                                name.substring(prefix.length()),
                                ContainerSize.parse(properties.getProperty(name))));
        return part;
    }
}
