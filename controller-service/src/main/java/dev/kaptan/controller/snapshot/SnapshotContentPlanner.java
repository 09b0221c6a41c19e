package dev.kaptan.controller.snapshot;

import dev.kaptan.client.meta.OwnerReferences;

import java.util.ArrayList;
import java.util.List;

/**
 * Plans the creation and deletion of a snapshot's data, like upstream's csi-snapshotter sidecar.
 * Has no side effects.
 */
final class SnapshotContentPlanner {

    private SnapshotContentPlanner() {}

    static List<SnapshotStep> plan(SnapshotContentView content) {
        if (!content.isDirectory()) {
            return List.of();
        }
        if (OwnerReferences.isTerminating(content.object())) {
            return shouldDelete(content) ? removal(content) : List.of();
        }
        var finalizers = content.object().getMetadata().getFinalizers();
        if (!content.snapshotUid().isEmpty()
                && !finalizers.contains(SnapshotApiConstants.CONTENT_FINALIZER)) {
            var all = new ArrayList<>(finalizers);
            all.add(SnapshotApiConstants.CONTENT_FINALIZER);
            return List.of(SnapshotStep.Patch.ofFinalizers(content.object(), all));
        }
        if (content.isReady()) {
            return List.of();
        }
        return List.of(
                content.volume() == null
                        ? new SnapshotStep.CheckOnNode(content)
                        : new SnapshotStep.CreateOnNode(content));
    }

    /**
     * Returns whether the data should be deleted: the VolumeSnapshot is being deleted, or the
     * VolumeSnapshotContent is pre-provisioned and unbound. Otherwise a backup may still need it.
     */
    private static boolean shouldDelete(SnapshotContentView content) {
        return content.isMarkedForDeletion()
                || content.preProvisionedHandle() != null && content.snapshotUid().isEmpty();
    }

    private static List<SnapshotStep> removal(SnapshotContentView content) {
        if (!content.object()
                .getMetadata()
                .getFinalizers()
                .contains(SnapshotApiConstants.CONTENT_FINALIZER)) {
            return List.of();
        }
        return List.of(
                content.deletesData()
                        ? new SnapshotStep.DeleteOnNode(content)
                        : removeFinalizer(content));
    }

    /**
     * Removes a VolumeSnapshotContent's finalizer, once its data is deleted or is to be retained.
     */
    static SnapshotStep.Patch removeFinalizer(SnapshotContentView content) {
        var left = new ArrayList<>(content.object().getMetadata().getFinalizers());
        left.remove(SnapshotApiConstants.CONTENT_FINALIZER);
        return SnapshotStep.Patch.ofFinalizers(content.object(), left);
    }
}
