package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The objects that one informer skips. While an object is handled its failures are collected;
 * {@link #settle} decides by them whether it is skipped. Used under the informer's lock.
 */
final class SkippedObjectTracker {
    private final SkippedObjectListener report;
    private final Map<ObjectKey, SkippedObject> skipped = new LinkedHashMap<>();
    private @Nullable RuntimeException failure;

    private record SkippedObject(HasMetadata object, RuntimeException cause) {}

    SkippedObjectTracker(SkippedObjectListener report) {
        this.report = report;
    }

    /** Notes that something failed on the object that is being handled; the first cause counts. */
    void failed(RuntimeException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /** Ends the handling of an object and reports whether that changes if it is skipped. */
    void settle(HasMetadata object) {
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

    /** Ends the handling of an object that was deleted: nothing is left to skip. */
    void settleDeleted(ObjectKey key) {
        failure = null;
        end(key);
    }

    private void end(ObjectKey key) {
        var ended = skipped.remove(key);
        if (ended != null) {
            report.ended(ended.object);
        }
    }

    void remind() {
        skipped.values().forEach(skip -> report.stillSkipped(skip.object, skip.cause));
    }
}
