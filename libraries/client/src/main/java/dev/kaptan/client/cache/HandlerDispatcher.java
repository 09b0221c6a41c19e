package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Delivers changes to one event handler. If the handler throws, its next update for that object
 * uses the last successfully handled state as the old state.
 */
final class HandlerDispatcher<T extends HasMetadata> {
    private final InformerEventHandler<? super T> handler;
    private final SkippedObjectTracker skips;

    /**
     * The last successfully handled state of each object for which the handler threw; null if the
     * object was never handled successfully.
     */
    private final Map<ObjectKey, @Nullable T> accepted = new HashMap<>();

    HandlerDispatcher(InformerEventHandler<? super T> handler, SkippedObjectTracker skips) {
        this.handler = handler;
        this.skips = skips;
    }

    /**
     * Notifies the handler of an added or updated object.
     *
     * @param before null if the object is new in the cache
     */
    void changed(@Nullable T before, T after) {
        if (before != null
                && !Objects.equals(before.getMetadata().getUid(), after.getMetadata().getUid())) {
            deleted(before); // it was recreated between two lists
            changed(null, after);
            return;
        }
        var key = ObjectKey.of(after);
        var known = accepted.isEmpty() ? before : accepted.getOrDefault(key, before);
        try {
            if (known == null) {
                handler.added(after);
            } else {
                handler.updated(known, after);
            }
            accepted.remove(key);
        } catch (RuntimeException failure) {
            accepted.put(key, known);
            skips.failed(failure);
        }
    }

    boolean deliversTo(InformerEventHandler<?> other) {
        return handler == other;
    }

    void deleted(T last) {
        var known = accepted.remove(ObjectKey.of(last));
        try {
            handler.deleted(known == null ? last : known);
        } catch (RuntimeException failure) {
            skips.failed(failure);
        }
    }
}
