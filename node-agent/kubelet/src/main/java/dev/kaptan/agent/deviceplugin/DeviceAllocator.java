package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;

import io.fabric8.kubernetes.api.model.Pod;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Chooses the devices of containers. As for the scheduler, a device is free as soon as its Pod has
 * terminated or is gone. A hanging plugin blocks only its own resource.
 */
final class DeviceAllocator {
    /** Shared, because the nodes of a host run in one process. */
    private static final KeyedMutex LOCKS = new KeyedMutex();

    private final DevicePluginRegistry registry;
    private final DeviceCheckpoint checkpoint;
    private final Supplier<List<Pod>> pods;
    private final SiblingDevices siblings;

    DeviceAllocator(
            DevicePluginRegistry registry,
            DeviceCheckpoint checkpoint,
            Supplier<List<Pod>> pods,
            SiblingDevices siblings) {
        this.siblings = siblings;
        this.registry = registry;
        this.checkpoint = checkpoint;
        this.pods = pods;
    }

    /** Allocates what the container does not have yet. */
    void allocate(Pod pod, PodContainer container) throws IOException {
        for (var resource : registry.names()) {
            var limit = container.effectiveLimits().get(resource);
            long count = limit == null ? 0 : limit.getNumericalAmount().longValue();
            if (count > 0
                    && !PodAccessors.isProvidedByClaim(pod, resource)
                    && ids(pod, container, resource).isEmpty()) {
                LOCKS.withLock(resource, () -> allocate(pod, container, resource, count));
            }
        }
    }

    private void allocate(Pod pod, PodContainer container, String resource, long count)
            throws IOException {
        var ids = choose(resource, reusable(pod, container, resource), count);
        var response = DeviceAllocation.encode(registry.plugin(resource).allocate(ids));
        checkpoint.add(
                new DeviceAllocation(
                        PodAccessors.uid(pod), container.name(), resource, ids, response),
                this::isInUse);
    }

    private List<String> choose(String resource, List<String> reused, long count)
            throws IOException {
        var free = free(resource);
        long needed = count - reused.size();
        if (needed > free.size()) {
            throw PluginDriverException.of(
                    "requested number of devices unavailable for %s. Requested: %d, Available: %d"
                            .formatted(resource, needed, free.size()));
        }
        var chosen = new LinkedHashSet<>(reused);
        if (needed > 0) {
            var preferred =
                    registry.plugin(resource).preferred(List.copyOf(free), reused, (int) count);
            preferred.stream().filter(free::contains).forEach(chosen::add);
            chosen.addAll(free);
        }
        return chosen.stream().limit(count).toList();
    }

    private Set<String> free(String resource) throws PluginDriverException {
        var free = new TreeSet<String>();
        registry.healthy(resource).forEach(device -> free.add(device.getId()));
        if (free.isEmpty()) {
            throw PluginDriverException.of(
                    "no healthy devices present; cannot allocate unhealthy devices " + resource);
        }
        checkpoint
                .allocations()
                .filter(each -> each.resource().equals(resource) && isInUse(each))
                .forEach(each -> each.ids().forEach(free::remove));
        free.removeAll(siblings.read().getOrDefault(resource, Set.of()));
        return free;
    }

    /** Tells the host's other nodes which devices are free again. All Pods must be known. */
    void release() throws IOException {
        checkpoint.retain(this::isInUse);
    }

    /** Returns the devices of earlier init containers that no sidecar or main container has. */
    private List<String> reusable(Pod pod, PodContainer container, String resource) {
        var reusable = new TreeSet<String>();
        for (var earlier : PodContainer.all(pod)) {
            if (earlier.name().equals(container.name())) {
                break;
            }
            ids(pod, earlier, resource)
                    .forEach(
                            earlier.role() == ContainerRole.INIT
                                    ? reusable::add
                                    : reusable::remove);
        }
        return List.copyOf(reusable);
    }

    private List<String> ids(Pod pod, PodContainer container, String resource) {
        return checkpoint
                .allocations(pod, container)
                .filter(each -> each.resource().equals(resource))
                .flatMap(each -> each.ids().stream())
                .toList();
    }

    private boolean isInUse(DeviceAllocation allocation) {
        return pods.get().stream()
                .anyMatch(pod ->
                        PodAccessors.uid(pod).equals(allocation.pod())
                                && !PodAccessors.isTerminal(pod));
    }
}
