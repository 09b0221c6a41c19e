package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerState;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Stores simulated containers by ID; each is updated by a pure function. */
final class InMemoryContainerStore {

    private final Map<String, InMemoryContainer> containers = new ConcurrentHashMap<>();
    private final Clock clock;
    private final ContainerScript script;

    InMemoryContainerStore(Clock clock, ContainerScript script) {
        this.clock = clock;
        this.script = script;
    }

    void create(String id, String sandboxId, ContainerSpec spec) {
        containers.put(
                id,
                new InMemoryContainer(
                        id,
                        sandboxId,
                        spec,
                        script.behavior(spec),
                        clock.instant(),
                        new ContainerState.Created(),
                        List.of()));
    }

    List<Container> list() {
        return containers.values().stream()
                .map(container -> container.asOf(clock.instant()).view())
                .toList();
    }

    @Nullable InMemoryContainer find(String id) {
        InMemoryContainer container = containers.get(id);
        return container == null ? null : container.asOf(clock.instant());
    }

    InMemoryContainer get(String id) {
        InMemoryContainer container = find(id);
        if (container == null) {
            throw ContainerRuntimeException.notFound(id);
        }
        return container;
    }

    /** Applies the function atomically and returns whether the container changed. */
    boolean change(String id, UnaryOperator<InMemoryContainer> change) {
        while (true) {
            InMemoryContainer before = containers.get(id);
            if (before == null) {
                return false;
            }
            InMemoryContainer after = change.apply(before.asOf(clock.instant()));
            if (after.equals(before)) {
                return false;
            }
            if (containers.replace(id, before, after)) {
                return true;
            }
        }
    }

    boolean remove(String id) {
        return containers.remove(id) != null;
    }

    /** Returns the IDs of the containers that have exited since the last call. */
    List<String> settle() {
        return containers.keySet().stream().filter(id -> change(id, c -> c)).toList();
    }
}
