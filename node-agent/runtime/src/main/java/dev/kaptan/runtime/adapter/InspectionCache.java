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
 * Caches the details that the container engine reports for sandboxes and containers. An entry is
 * fetched again only when its listed state changes, for example from running to exited.
 */
public final class InspectionCache<T> {

    /**
     * The ID and state of a sandbox or container, as listed by the engine.
     *
     * @param stable whether its details can be cached until the state changes
     */
    public record ListedState(String id, String state, boolean stable) {}

    private record CacheEntry<T>(String state, T value) {}

    private final Function<String, @Nullable T> inspection;
    private final Map<String, CacheEntry<T>> cacheEntry = new ConcurrentHashMap<>();
    private final Set<String> invalidated = ConcurrentHashMap.newKeySet();

    /**
     * Creates the cache.
     *
     * @param inspection fetches the details for an ID, or returns null if the object no longer
     *     exists
     */
    public InspectionCache(Function<String, @Nullable T> inspection) {
        this.inspection = inspection;
    }

    /**
     * Returns the details of the listed sandboxes or containers, omitting any that no longer exist.
     */
    public List<T> read(List<ListedState> listed) {
        Set<String> ids = listed.stream().map(ListedState::id).collect(Collectors.toSet());
        cacheEntry.keySet().retainAll(ids);
        invalidated.retainAll(ids);
        return listed.stream().flatMap(one -> Stream.ofNullable(value(one))).toList();
    }

    /**
     * Makes the next read fetch this entry again. Docker sends an exit event before its container
     * list shows the new state (see moby's handleContainerExit).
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
