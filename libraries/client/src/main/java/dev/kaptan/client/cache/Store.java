package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;

/**
 * The local cache of a resource, readable from any thread.
 *
 * <p>It lags behind the server. Its objects are shared: copy them before you change them.
 */
public interface Store<T extends HasMetadata> {

    /** Returns the object, or null if it is not in the cache. */
    @Nullable T get(ObjectKey key);

    /** Returns the object, or null if it is not in the cache. */
    default @Nullable T get(@Nullable String namespace, String name) {
        return get(new ObjectKey(namespace, name));
    }

    /** Returns all objects in no particular order. */
    Collection<T> list();

    /** Returns the objects in a namespace, in time proportional to their number. */
    default List<T> inNamespace(String namespace) {
        return byIndex(CacheIndex.NAMESPACE, namespace);
    }

    /**
     * Returns the objects with the given index value, in time proportional to their number.
     *
     * @throws IllegalArgumentException if the informer has no such index
     */
    List<T> byIndex(String index, String value);

    int size();
}
