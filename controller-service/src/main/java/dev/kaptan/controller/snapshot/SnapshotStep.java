package dev.kaptan.controller.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.List;
import java.util.Map;

/** One action in the plan for a VolumeSnapshot or a VolumeSnapshotContent. */
sealed interface SnapshotStep {

    /**
     * Patches an object, with its resourceVersion as a precondition.
     *
     * @param status whether to patch the status subresource
     * @param change a merge patch (RFC 7396), in which null removes a field
     */
    record Patch(HasMetadata object, boolean status, Map<String, ?> change)
            implements SnapshotStep {

        /** Replaces an object's finalizers. */
        static Patch ofFinalizers(HasMetadata object, List<String> all) {
            return new Patch(object, false, Map.of("metadata", Map.of("finalizers", all)));
        }
    }

    /** Creates a VolumeSnapshotContent, unless it already exists. */
    record Create(Map<String, ?> content) implements SnapshotStep {}

    /** Deletes a VolumeSnapshotContent. Its finalizer keeps it until the data is deleted. */
    record Delete(SnapshotContentView content) implements SnapshotStep {}

    /** Records an Event. */
    record RecordEvent(HasMetadata object, boolean warning, String reason, String message)
            implements SnapshotStep {}

    /** Requeues the snapshot, even if nothing changes. */
    record Retry() implements SnapshotStep {}

    /** A step that calls a node, which may be slow. */
    sealed interface NodeStep extends SnapshotStep {
        SnapshotContentView content();
    }

    /** Starts or continues copying a volume on its node. */
    record CreateOnNode(SnapshotContentView content) implements NodeStep {}

    /** Checks that the snapshot that a VolumeSnapshotContent refers to exists on its node. */
    record CheckOnNode(SnapshotContentView content) implements NodeStep {}

    /**
     * Deletes the snapshot's data on the node, then removes the VolumeSnapshotContent's finalizer.
     */
    record DeleteOnNode(SnapshotContentView content) implements NodeStep {}
}
