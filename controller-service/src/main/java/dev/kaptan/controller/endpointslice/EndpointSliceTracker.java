package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.cache.Store;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the resourceVersions of the EndpointSlices that this controller last wrote. A Service is
 * not synced until the informer cache shows these writes, because a stale cache would cause
 * duplicate slices.
 */
final class EndpointSliceTracker {
    private static final long DELETED = -1;

    private final Map<ObjectKey, Long> versions = new ConcurrentHashMap<>();

    void recordWrite(EndpointSlice slice) {
        versions.put(ObjectKey.of(slice), version(slice));
    }

    void recordDeletion(EndpointSlice slice) {
        versions.put(ObjectKey.of(slice), DELETED);
    }

    /** Stops tracking a slice once the informer cache has observed its deletion. */
    void forget(EndpointSlice slice) {
        versions.remove(ObjectKey.of(slice));
    }

    /**
     * Returns whether the informer cache reflects all of this controller's writes to the Service's
     * slices.
     */
    boolean isObservedIn(Store<EndpointSlice> cache, ObjectKey service) {
        return versions.entrySet().stream()
                .filter(entry -> belongs(entry.getKey(), service))
                .allMatch(entry -> isObserved(entry.getValue(), cache.get(entry.getKey())));
    }

    private static boolean belongs(ObjectKey slice, ObjectKey service) {
        return slice.requiredNamespace().equals(service.requiredNamespace())
                && slice.name().startsWith(service.name() + "-");
    }

    private static boolean isObserved(long written, @Nullable EndpointSlice mirrored) {
        return written == DELETED
                ? mirrored == null
                : mirrored != null && version(mirrored) >= written;
    }

    /** Returns whether the observed change was made by another client. */
    boolean isExternalChange(EndpointSlice slice) {
        var written = versions.get(ObjectKey.of(slice));
        return written == null || version(slice) > written;
    }

    /** Parses the resourceVersion, which is comparable within one resource (KEP-5504). */
    private static long version(EndpointSlice slice) {
        return Long.parseLong(slice.getMetadata().getResourceVersion());
    }
}
