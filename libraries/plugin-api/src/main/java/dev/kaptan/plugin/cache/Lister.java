package dev.kaptan.plugin.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;

/**
 * Reads the informer cache of a resource, like client-go's listers. It is thread-safe and makes no
 * API requests.
 *
 * <p>The cache lags behind the server. A plugin gets a new copy of each object from each call, and
 * may change it.
 *
 * @param <T> the fabric8 model class
 */
public interface Lister<T extends HasMetadata> {

    /** Returns the object, or null if it is not in the cache. */
    @Nullable T get(ObjectKey key);

    /**
     * Returns the object, or null if it is not in the cache.
     *
     * @param namespace null for a cluster-scoped resource
     */
    default @Nullable T get(@Nullable String namespace, String name) {
        return get(new ObjectKey(namespace, name));
    }

    /** Returns all objects in no particular order. */
    Collection<T> list();

    /** Returns the objects in a namespace, in time proportional to their number. */
    List<T> inNamespace(String namespace);
}
