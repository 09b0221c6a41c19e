package dev.kaptan.client.cache;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.plugin.cache.Lister;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Hands the objects of a cache to an added plugin. Cached objects share their equal parts, even
 * across namespaces (ADR 127), so a setter on one would change the others.
 */
public final class CopyingLister<T extends HasMetadata> implements Lister<T> {

    private final Lister<T> cache;

    public CopyingLister(Lister<T> cache) {
        this.cache = cache;
    }

    /** Returns a copy that shares nothing mutable with a cached object. */
    public static <T extends HasMetadata> T copy(T cached) {
        return ModelSerialization.SHARED.clone(cached);
    }

    @Override
    public @Nullable T get(ObjectKey key) {
        var cached = cache.get(key);
        return cached == null ? null : copy(cached);
    }

    @Override
    public List<T> list() {
        return cache.list().stream().map(CopyingLister::copy).toList();
    }

    @Override
    public List<T> inNamespace(String namespace) {
        return cache.inNamespace(namespace).stream().map(CopyingLister::copy).toList();
    }
}
