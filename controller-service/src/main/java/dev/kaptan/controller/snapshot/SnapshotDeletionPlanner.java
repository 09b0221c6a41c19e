package dev.kaptan.controller.snapshot;

import dev.kaptan.client.meta.OwnerReferences;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lets a snapshot go once its data may, and its claim once nobody copies it. Pure. */
final class SnapshotDeletionPlanner {

    private SnapshotDeletionPlanner() {}

    static List<SnapshotStep> plan(SnapshotSyncState view) {
        var snapshot = view.snapshot();
        if (!snapshot.isGuarded()) {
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
                var mark = Map.of("annotations", Map.of(SnapshotApi.BEING_DELETED, "yes"));
                return List.of(new SnapshotStep.Patch(content.object(), false, Map.of("metadata", mark)));
            }
            if (content.deletesData() && !OwnerReferences.terminating(content.object())) {
                return List.of(new SnapshotStep.Delete(content));
            }
        }
        var steps = new ArrayList<>(releaseClaim(view));
        var left = new ArrayList<>(snapshot.object().getMetadata().getFinalizers());
        boolean changed = left.remove(SnapshotApi.AS_SOURCE);
        if (content == null || !content.deletesData()) {
            changed |= left.remove(SnapshotApi.BOUND);
        }
        if (changed) {
            steps.add(SnapshotStep.Patch.ofFinalizers(snapshot.object(), left));
        }
        return steps;
    }

    /** Unless other snapshots are being taken of the claim. */
    static List<SnapshotStep> releaseClaim(SnapshotSyncState view) {
        var claim = view.claim();
        if (claim == null
                || view.claimWanted()
                || !claim.getMetadata().getFinalizers().contains(SnapshotApi.CLAIM)) {
            return List.of();
        }
        var left = new ArrayList<>(claim.getMetadata().getFinalizers());
        left.remove(SnapshotApi.CLAIM);
        return List.of(SnapshotStep.Patch.ofFinalizers(claim, left));
    }
}
