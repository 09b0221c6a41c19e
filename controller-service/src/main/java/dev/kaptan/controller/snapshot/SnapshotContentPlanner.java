package dev.kaptan.controller.snapshot;

import dev.kaptan.client.meta.OwnerReferences;

import java.util.ArrayList;
import java.util.List;

/** Brings the data of a snapshot about, and removes it, as upstream's sidecar does. Pure. */
final class SnapshotContentPlanner {

    private SnapshotContentPlanner() {}

    static List<SnapshotStep> plan(SnapshotContentView content) {
        if (!content.isDirectory()) {
            return List.of();
        }
        if (OwnerReferences.terminating(content.object())) {
            return mayGo(content) ? removal(content) : List.of();
        }
        var finalizers = content.object().getMetadata().getFinalizers();
        if (!content.snapshotUid().isEmpty() && !finalizers.contains(SnapshotApi.CONTENT)) {
            var all = new ArrayList<>(finalizers);
            all.add(SnapshotApi.CONTENT);
            return List.of(SnapshotStep.Patch.ofFinalizers(content.object(), all));
        }
        if (content.isReady()) {
            return List.of();
        }
        return List.of(content.volume() == null ? new SnapshotStep.CheckOnNode(content) : new SnapshotStep.CreateOnNode(content));
    }

    /**
     * A content whose snapshot nobody deletes may have come from another cluster's backup, where
     * the data is still wanted.
     */
    private static boolean mayGo(SnapshotContentView content) {
        return content.isMarkedForDeletion()
                || content.preparedHandle() != null && content.snapshotUid().isEmpty();
    }

    private static List<SnapshotStep> removal(SnapshotContentView content) {
        if (!content.object().getMetadata().getFinalizers().contains(SnapshotApi.CONTENT)) {
            return List.of();
        }
        return List.of(content.deletesData() ? new SnapshotStep.DeleteOnNode(content) : release(content));
    }

    /** Lets a content go whose data has gone, or stays. */
    static SnapshotStep.Patch release(SnapshotContentView content) {
        var left = new ArrayList<>(content.object().getMetadata().getFinalizers());
        left.remove(SnapshotApi.CONTENT);
        return SnapshotStep.Patch.ofFinalizers(content.object(), left);
    }
}
