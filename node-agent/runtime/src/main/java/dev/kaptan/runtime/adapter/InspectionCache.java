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
 * Remembers what an engine tells of one sandbox or container only: it is asked for once a state,
 * since nothing of it changes while a container runs, or after it has ended.
 */
public final class InspectionCache<T> {

    /**
     * What the engine's list tells.
     *
     * @param lasting whether everything stays as it is while the state does
     */
    public record ListedState(String id, String state, boolean lasting) {}

    private record CacheEntry<T>(String state, T value) {}

    private final Function<String, @Nullable T> inspection;
    private final Map<String, CacheEntry<T>> known = new ConcurrentHashMap<>();
    private final Set<String> doubted = ConcurrentHashMap.newKeySet();

    /**
     * @param inspection asks for one by its id; null if it has vanished
     */
    public InspectionCache(Function<String, @Nullable T> inspection) {
        this.inspection = inspection;
    }

    /** The values of what was listed, without those that vanished since. */
    public List<T> read(List<ListedState> listed) {
        Set<String> ids = listed.stream().map(ListedState::id).collect(Collectors.toSet());
        known.keySet().retainAll(ids);
        doubted.retainAll(ids);
        return listed.stream().flatMap(one -> Stream.ofNullable(value(one))).toList();
    }

    /**
     * Something happened to it. Engines tell so before their list shows it (moby's
     * handleContainerExit): the next look must inspect.
     */
    public void invalidate(String id) {
        doubted.add(id);
    }

    private @Nullable T value(ListedState listed) {
        CacheEntry<T> before = known.get(listed.id());
        boolean certain = !doubted.remove(listed.id());
        if (certain && before != null && before.state().equals(listed.state())) {
            return before.value();
        }
        T value = inspection.apply(listed.id());
        if (value != null && listed.lasting()) {
            known.put(listed.id(), new CacheEntry<>(listed.state(), value));
        }
        return value;
    }
}
