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

/** Says on a snapshot why there is none yet, in upstream's words. */
final class SnapshotErrors {

    /**
     * Upstream's controller may run as well and see things otherwise, and each change of an object
     * has it looked at again: nobody may write on and on.
     */
    private static final Duration LAST_WORD = Duration.ofSeconds(30);

    private SnapshotErrors() {}

    static List<SnapshotStep> of(SnapshotSyncState view, String reason, String message) {
        if (!isNews(message, view.snapshot().error(), view.now())) {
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

    /** Whether a failure takes the place of what an object says already. */
    static boolean isNews(String message, @Nullable Map<String, Object> shown, Instant now) {
        if (shown == null) {
            return true;
        }
        var since = ApiTimestamps.parse(Objects.toString(shown.get("time"), null));
        return !message.equals(shown.get("message"))
                && (since == null || !now.isBefore(since.plus(LAST_WORD)));
    }

    /** Why the claim has no volume that a snapshot could be taken of; null if it has. */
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
        return holds(volume, claim) ? null : "claim in dataSource not bound or invalid";
    }

    private static boolean holds(PersistentVolume volume, PersistentVolumeClaim claim) {
        var holder = volume.getSpec().getClaimRef();
        return holder != null && claim.getMetadata().getUid().equals(holder.getUid());
    }

    /** Why no content can be made for the snapshot; null if one can. */
    static @Nullable String ofCreation(SnapshotSyncState view) {
        var claim = view.claim();
        var snapshot = view.snapshot().key().name();
        if (claim == null) {
            return "snapshot controller failed to update %s on API server: cannot get claim from snapshot"
                    .formatted(snapshot);
        }
        if (OwnerReferences.terminating(claim)
                && !claim.getMetadata().getFinalizers().contains(SnapshotApi.CLAIM)) {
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
                : "volume %s was not made by %s"
                        .formatted(claim.getSpec().getVolumeName(), NodeDirectoryClient.DRIVER);
    }

    /** As Go's {@code %q} does. */
    static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
