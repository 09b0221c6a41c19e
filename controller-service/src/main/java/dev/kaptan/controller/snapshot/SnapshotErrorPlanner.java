package dev.kaptan.controller.snapshot;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reports in a snapshot's status why it cannot be taken yet, with upstream's messages. */
final class SnapshotErrorPlanner {

    /**
     * The minimum age of a status error before it is replaced. Prevents an update loop with
     * upstream's snapshot controller, which may also be running.
     */
    private static final Duration MIN_ERROR_AGE = Duration.ofSeconds(30);

    private SnapshotErrorPlanner() {}

    static List<SnapshotStep> of(SnapshotSyncState view, String reason, String message) {
        if (!shouldReplace(message, view.snapshot().error(), view.now())) {
            return List.of(new SnapshotStep.Retry());
        }
        var object = view.snapshot().object();
        var shown = Map.of("message", message, "time", ApiTimestamps.seconds(view.now()));
        return List.of(
                new SnapshotStep.Patch(
                        object,
                        true,
                        Map.of("status", Map.of("readyToUse", false, "error", shown))),
                new SnapshotStep.RecordEvent(object, true, reason, message),
                new SnapshotStep.Retry());
    }

    /** Returns whether a new error should replace the one in an object's status. */
    static boolean shouldReplace(String message, @Nullable Map<String, Object> shown, Instant now) {
        if (shown == null) {
            return true;
        }
        var since = ApiTimestamps.parse(Objects.toString(shown.get("time"), null));
        return !message.equals(shown.get("message"))
                && (since == null || !now.isBefore(since.plus(MIN_ERROR_AGE)));
    }

    /** Returns why the claim has no volume to snapshot; null if it has one. */
    static @Nullable String ofClaim(SnapshotSyncState view) {
        var claim = view.claim();
        if (claim == null) {
            var name = view.snapshot().claim();
            return "failed to retrieve PVC %s from the lister: %s"
                    .formatted(name, quoted("persistentvolumeclaim \"" + name + "\" not found"));
        }
        var name = claim.getMetadata().getName();
        if (claim.getStatus() == null || !"Bound".equals(claim.getStatus().getPhase())) {
            return "the PVC %s is not yet bound to a PV, will not attempt to take a snapshot"
                    .formatted(name);
        }
        var volume = view.volume();
        if (volume == null) {
            var missing = claim.getSpec().getVolumeName();
            return "failed to retrieve PV %s from the API server: %s"
                    .formatted(missing, quoted("persistentvolumes \"" + missing + "\" not found"));
        }
        return isBoundTo(volume, claim) ? null : "claim in dataSource not bound or invalid";
    }

    private static boolean isBoundTo(PersistentVolume volume, PersistentVolumeClaim claim) {
        var holder = volume.getSpec().getClaimRef();
        return holder != null && claim.getMetadata().getUid().equals(holder.getUid());
    }

    /**
     * Returns why a VolumeSnapshotContent cannot be created for the snapshot, or null if it can.
     */
    static @Nullable String ofCreation(SnapshotSyncState view) {
        var claim = view.claim();
        var snapshot = view.snapshot().key().name();
        if (claim == null) {
            return "snapshot controller failed to update %s on API server: cannot get claim from snapshot"
                    .formatted(snapshot);
        }
        if (OwnerReferences.isTerminating(claim)
                && !claim.getMetadata()
                        .getFinalizers()
                        .contains(SnapshotApiConstants.PVC_FINALIZER)) {
            return ("snapshot controller failed to update %s on API server: cannot add finalizer on"
                            + " claim because it is being deleted")
                    .formatted(claim.getMetadata().getName());
        }
        var problem = ofClaim(view);
        if (problem != null) {
            return "failed to get input parameters to create snapshot %s: %s"
                    .formatted(snapshot, quoted(problem));
        }
        return view.hasDirectory() && view.node() != null
                ? null
                : "volume %s was not provisioned by %s"
                        .formatted(claim.getSpec().getVolumeName(), NodeDirectoryClient.DRIVER);
    }

    /** Quotes like Go's {@code %q}. */
    static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
