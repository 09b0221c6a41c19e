package dev.kaptan.controller.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.List;
import java.util.Map;

/** One thing that a plan asks for. */
sealed interface SnapshotStep {

    /**
     * Changes an object that is as the plan saw it.
     *
     * @param status whether its status changes, or else the rest of it
     * @param change a merge patch (RFC 7396): null removes a field
     */
    record Patch(HasMetadata object, boolean status, Map<String, ?> change) implements SnapshotStep {

        /** Gives an object these finalizers in place of those that it has. */
        static Patch ofFinalizers(HasMetadata object, List<String> all) {
            return new Patch(object, false, Map.of("metadata", Map.of("finalizers", all)));
        }
    }

    /** Makes a VolumeSnapshotContent unless it is there. */
    record Create(Map<String, ?> content) implements SnapshotStep {}

    /** Deletes a content, whose finalizer keeps it until its data is gone. */
    record Delete(SnapshotContentView content) implements SnapshotStep {}

    /** Tells users something. */
    record RecordEvent(HasMetadata object, boolean warning, String reason, String message)
            implements SnapshotStep {}

    /** Looks again after a while, even if nothing changes. */
    record Retry() implements SnapshotStep {}

    /** What waits for a node, which may take long. */
    sealed interface NodeStep extends SnapshotStep {
        SnapshotContentView content();
    }

    /** Has a node copy a volume, or go on with that. */
    record CreateOnNode(SnapshotContentView content) implements NodeStep {}

    /** Looks whether a node has the snapshot that a content names. */
    record CheckOnNode(SnapshotContentView content) implements NodeStep {}

    /** Has a node remove the data, then lets the content go. */
    record DeleteOnNode(SnapshotContentView content) implements NodeStep {}
}
