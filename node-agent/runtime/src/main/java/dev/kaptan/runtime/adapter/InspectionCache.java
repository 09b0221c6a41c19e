package dev.kaptan.runtime.adapter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Caches the inspection results of sandboxes and containers. Each is inspected once per state,
 * because nothing changes while a container is running or after it has exited.
 */
public final class InspectionCache<T> {

    /**
     * An entry of the engine's list.
     *
     * @param stable whether the details stay the same as long as the state does
     */
    public record ListedState(String id, String state, boolean stable) {}

    private record CacheEntry<T>(String state, T value) {}

    private final Function<String, @Nullable T> inspection;
    private final Map<String, CacheEntry<T>> cacheEntry = new ConcurrentHashMap<>();
    private final Set<String> invalidated = ConcurrentHashMap.newKeySet();

    /**
     * @param inspection inspects one by ID; returns null if it no longer exists
     */
    public InspectionCache(Function<String, @Nullable T> inspection) {
        this.inspection = inspection;
    }

    /** Returns the values of the listed entries, omitting those that have since disappeared. */
    public List<T> read(List<ListedState> listed) {
        Set<String> ids = listed.stream().map(ListedState::id).collect(Collectors.toSet());
        cacheEntry.keySet().retainAll(ids);
        invalidated.retainAll(ids);
        return listed.stream().flatMap(one -> Stream.ofNullable(value(one))).toList();
    }

    /**
     * Forces an inspection on the next read. Engines send an event before their list shows the
     * change (moby's handleContainerExit).
     */
    public void invalidate(String id) {
        invalidated.add(id);
    }

    private @Nullable T value(ListedState listed) {
        CacheEntry<T> before = cacheEntry.get(listed.id());
        boolean certain = !invalidated.remove(listed.id());
        if (certain && before != null && before.state().equals(listed.state())) {
            return before.value();
        }
        T value = inspection.apply(listed.id());
        if (value != null && listed.stable()) {
            cacheEntry.put(listed.id(), new CacheEntry<>(listed.state(), value));
        }
        return value;
    }
}
