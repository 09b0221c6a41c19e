package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * An informer's store with its indexes. Any thread may read it; only the informer's thread writes
 * it.
 */
final class IndexedStore<T extends HasMetadata> implements Store<T> {
    private final Map<ObjectKey, T> objects = new ConcurrentHashMap<>();
    private final Map<String, IndexData<T>> indexes = new ConcurrentHashMap<>();

    private final Consumer<RuntimeException> failures;

    /**
     * @param failures called when an index function throws for an object, which is then missing
     *     from that index
     */
    IndexedStore(Consumer<RuntimeException> failures) {
        this.failures = failures;
        addIndex(CacheIndex.byNamespace());
    }

    void addIndex(CacheIndex<T> index) {
        indexes.computeIfAbsent(index.name(), name -> IndexData.of(index, failures, objects));
    }

    @Nullable T put(ObjectKey key, T object) {
        var before = objects.put(key, object);
        for (var data : indexes.values()) {
            data.replace(key, before, object);
        }
        return before;
    }

    @Nullable T remove(ObjectKey key) {
        var before = objects.remove(key);
        if (before != null) {
            indexes.values().forEach(data -> data.replace(key, before, null));
        }
        return before;
    }

    Set<ObjectKey> keys() {
        return Set.copyOf(objects.keySet());
    }

    @Override
    public @Nullable T get(ObjectKey key) {
        return objects.get(key);
    }

    @Override
    public Collection<T> list() {
        return Collections.unmodifiableCollection(objects.values());
    }

    @Override
    public List<T> byIndex(String index, String value) {
        var data = indexes.get(index);
        if (data == null) {
            throw new IllegalArgumentException(
                    "no index '" + index + "' here, only " + indexes.keySet());
        }
        return data.get(value);
    }

    @Override
    public int size() {
        return objects.size();
    }

    private record IndexData<T>(
            CacheIndex<T> index,
            Consumer<RuntimeException> failures,
            Map<String, Map<ObjectKey, T>> byValue) {

        static <T> IndexData<T> of(
                CacheIndex<T> index,
                Consumer<RuntimeException> failures,
                Map<ObjectKey, T> objects) {
            // Ignore index function failures here; they are reported when the object next changes.
            var data = new IndexData<T>(index, failure -> {}, new ConcurrentHashMap<>());
            objects.forEach((key, object) -> data.replace(key, null, object));
            return new IndexData<>(index, failures, data.byValue);
        }

        void replace(ObjectKey key, @Nullable T before, @Nullable T after) {
            Collection<String> now = after == null ? List.of() : values(after, failures);
            if (before != null) {
                for (String value : values(before, reported -> {})) {
                    if (!now.contains(value)) {
                        removeEntry(value, key);
                    }
                }
            }
            if (after != null) {
                now.forEach(value -> addEntry(value, key, after));
            }
        }

        private Collection<String> values(T object, Consumer<RuntimeException> failures) {
            try {
                return index.values().apply(object);
            } catch (RuntimeException failure) {
                failures.accept(failure);
                return List.of();
            }
        }

        private void addEntry(String value, ObjectKey key, T object) {
            byValue.computeIfAbsent(value, absent -> new ConcurrentHashMap<>()).put(key, object);
        }

        private void removeEntry(String value, ObjectKey key) {
            byValue.computeIfPresent(
                    value,
                    (same, members) -> {
                        members.remove(key);
                        return members.isEmpty() ? null : members;
                    });
        }

        List<T> get(String value) {
            var members = byValue.get(value);
            return members == null ? List.of() : List.copyOf(members.values());
        }
    }
}
