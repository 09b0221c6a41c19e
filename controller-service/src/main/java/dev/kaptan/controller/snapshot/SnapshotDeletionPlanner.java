package dev.kaptan.controller.snapshot;

import dev.kaptan.client.meta.OwnerReferences;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Plans finalizer removal. A terminating VolumeSnapshot is released once its data may be deleted.
 * Its source claim is released once no snapshot is in progress. Has no side effects.
 */
final class SnapshotDeletionPlanner {

    private SnapshotDeletionPlanner() {}

    static List<SnapshotStep> plan(SnapshotSyncState view) {
        var snapshot = view.snapshot();
        if (!snapshot.hasProtectionFinalizer()) {
            return List.of();
        }
        var found = view.content();
        var content = found != null && found.isBoundTo(snapshot) ? found : null;
        if (content != null) {
            if (view.restoring()) {
                return List.of(
                        new SnapshotStep.RecordEvent(
                                snapshot.object(),
                                true,
                                "SnapshotDeletePending",
                                "Snapshot is being used to restore a PVC"));
            }
            if (!content.isMarkedForDeletion()) {
                var mark = Map.of("annotations", Map.of(SnapshotApiConstants.BEING_DELETED, "yes"));
                return List.of(
                        new SnapshotStep.Patch(content.object(), false, Map.of("metadata", mark)));
            }
            if (content.deletesData() && !OwnerReferences.isTerminating(content.object())) {
                return List.of(new SnapshotStep.Delete(content));
            }
        }
        var steps = new ArrayList<>(releaseClaim(view));
        var left = new ArrayList<>(snapshot.object().getMetadata().getFinalizers());
        boolean changed = left.remove(SnapshotApiConstants.SNAPSHOT_AS_SOURCE_FINALIZER);
        if (content == null || !content.deletesData()) {
            changed |= left.remove(SnapshotApiConstants.SNAPSHOT_BOUND_FINALIZER);
        }
        if (changed) {
            steps.add(SnapshotStep.Patch.ofFinalizers(snapshot.object(), left));
        }
        return steps;
    }

    /** Removes the claim's finalizer, unless other snapshots of it are being taken. */
    static List<SnapshotStep> releaseClaim(SnapshotSyncState view) {
        var claim = view.claim();
        if (claim == null
                || view.claimHasOtherSnapshot()
                || !claim.getMetadata()
                        .getFinalizers()
                        .contains(SnapshotApiConstants.PVC_FINALIZER)) {
            return List.of();
        }
        var left = new ArrayList<>(claim.getMetadata().getFinalizers());
        left.remove(SnapshotApiConstants.PVC_FINALIZER);
        return List.of(SnapshotStep.Patch.ofFinalizers(claim, left));
    }
}
