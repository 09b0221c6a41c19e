package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.Lister;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.List;

/** The local cache of a resource, with its indexes. */
public interface Store<T extends HasMetadata> extends Lister<T> {

    @Override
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
