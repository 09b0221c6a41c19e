package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks the objects that one informer skips. Failures are collected while an object is handled,
 * and {@link #finishHandling} marks the object as skipped if there were any. Guarded by the
 * informer's lock.
 */
final class SkippedObjectTracker {
    private final SkippedObjectListener report;
    private final Map<ObjectKey, SkippedObject> skipped = new LinkedHashMap<>();
    private @Nullable RuntimeException failure;

    private record SkippedObject(HasMetadata object, RuntimeException cause) {}

    SkippedObjectTracker(SkippedObjectListener report) {
        this.report = report;
    }

    /** Records a failure for the object being handled; only the first cause is kept. */
    void failed(RuntimeException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /**
     * Marks the object as skipped if a failure was recorded, and otherwise as not skipped. Notifies
     * the listener of a change.
     */
    void finishHandling(HasMetadata object) {
        var cause = failure;
        failure = null;
        if (cause == null) {
            end(ObjectKey.of(object));
            return;
        }
        var skip = new SkippedObject(object, cause);
        if (skipped.put(ObjectKey.of(object), skip) == null) {
            report.skipped(skip.object, cause);
        }
    }

    /** Finishes handling a deleted object, which is then no longer skipped. */
    void finishDeletion(ObjectKey key) {
        failure = null;
        end(key);
    }

    private void end(ObjectKey key) {
        var ended = skipped.remove(key);
        if (ended != null) {
            report.noLongerSkipped(ended.object);
        }
    }

    void reportStillSkipped() {
        skipped.values().forEach(skip -> report.stillSkipped(skip.object, skip.cause));
    }
}
