package dev.kaptan.controller.snapshot;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.directory.NodeDirectoryRef;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Plans the binding of a VolumeSnapshot to its VolumeSnapshotContent. It uses the rules and
 * messages of upstream's snapshot controller, so that both controllers can run without conflict.
 * Has no side effects.
 */
final class SnapshotPlanner {
    private static final List<String> UNITS = List.of("", "Ki", "Mi", "Gi", "Ti", "Pi");
    private static final long UNIT = 1024;

    private SnapshotPlanner() {}

    static List<SnapshotStep> plan(SnapshotSyncState view) {
        if (!view.isOurs()) {
            return List.of();
        }
        if (OwnerReferences.isTerminating(view.snapshot().object())) {
            return SnapshotDeletionPlanner.plan(view);
        }
        var content = view.content();
        if (content == null && view.snapshot().boundContent() != null) {
            // Report an error: a recreated VolumeSnapshotContent would capture the volume's current
            // data, not the original.
            return SnapshotErrorPlanner.of(
                    view, "SnapshotContentMissing", "VolumeSnapshotContent is missing");
        }
        if (view.snapshot().isReady() && content != null) {
            return content.isBoundTo(view.snapshot())
                    ? SnapshotDeletionPlanner.releaseClaim(view)
                    : SnapshotErrorPlanner.of(
                            view,
                            "SnapshotMisbound",
                            "VolumeSnapshotContent is not bound to the VolumeSnapshot correctly");
        }
        var guards = addFinalizers(view);
        if (!guards.isEmpty()) {
            return guards;
        }
        return view.snapshot().preProvisionedContent() == null
                ? syncDynamic(view)
                : bindPreProvisioned(view);
    }

    private static List<SnapshotStep> addFinalizers(SnapshotSyncState view) {
        var object = view.snapshot().object();
        var finalizers = new ArrayList<>(object.getMetadata().getFinalizers());
        if (!finalizers.contains(SnapshotApiConstants.SNAPSHOT_AS_SOURCE_FINALIZER)) {
            finalizers.add(SnapshotApiConstants.SNAPSHOT_AS_SOURCE_FINALIZER);
        }
        var content = view.content();
        if (content != null
                && content.deletesData()
                && content.isFor(view.snapshot())
                && !finalizers.contains(SnapshotApiConstants.SNAPSHOT_BOUND_FINALIZER)) {
            finalizers.add(SnapshotApiConstants.SNAPSHOT_BOUND_FINALIZER);
        }
        return finalizers.size() == object.getMetadata().getFinalizers().size()
                ? List.of()
                : List.of(SnapshotStep.Patch.ofFinalizers(object, finalizers));
    }

    /** Binds a pre-provisioned VolumeSnapshotContent if it references this snapshot. */
    private static List<SnapshotStep> bindPreProvisioned(SnapshotSyncState view) {
        var snapshot = view.snapshot();
        var content = view.content();
        if (content == null) {
            return SnapshotErrorPlanner.of(
                    view, "SnapshotContentMissing", "VolumeSnapshotContent is missing");
        }
        if (content.preProvisionedHandle() == null) {
            return SnapshotErrorPlanner.of(
                    view,
                    "SnapshotContentMismatch",
                    "VolumeSnapshotContent is dynamically provisioned while expecting a"
                            + " pre-provisioned one");
        }
        if (!content.isFor(snapshot)) {
            return misbound(view, content);
        }
        if (!content.isBoundTo(snapshot)) {
            var spec = new LinkedHashMap<String, Object>();
            spec.put("volumeSnapshotRef", reference(snapshot));
            if (snapshot.className() != null) {
                spec.put("volumeSnapshotClassName", snapshot.className());
            }
            return List.of(new SnapshotStep.Patch(content.object(), false, Map.of("spec", spec)));
        }
        return updateStatus(snapshot, content);
    }

    private static List<SnapshotStep> misbound(
            SnapshotSyncState view, SnapshotContentView content) {
        return SnapshotErrorPlanner.of(
                view,
                "SnapshotContentMisbound",
                "VolumeSnapshotContent [%s] is bound to a different snapshot"
                        .formatted(content.name()));
    }

    private static Map<String, String> reference(VolumeSnapshotView snapshot) {
        var to = ObjectReferences.toVersion(snapshot.object());
        return Map.of(
                "apiVersion", to.getApiVersion(),
                "kind", to.getKind(),
                "namespace", to.getNamespace(),
                "name", to.getName(),
                "uid", to.getUid(),
                "resourceVersion", to.getResourceVersion());
    }

    private static List<SnapshotStep> syncDynamic(SnapshotSyncState view) {
        var content = view.content();
        if (content != null) {
            return content.volume() != null && content.isBoundTo(view.snapshot())
                    ? updateStatus(view.snapshot(), content)
                    : misbound(view, content);
        }
        if (view.snapshot().className() == null) {
            return defaultClass(view);
        }
        var named = view.namedClass();
        if (named == null) {
            return SnapshotErrorPlanner.of(
                    view,
                    "GetSnapshotClassFailed",
                    "Failed to get snapshot class with error volumesnapshotclass.%s \"%s\" not found"
                            .formatted(SnapshotApiConstants.GROUP, view.snapshot().className()));
        }
        return createContent(view, named);
    }

    private static List<SnapshotStep> defaultClass(SnapshotSyncState view) {
        var defaults = view.defaultClasses();
        var problem = SnapshotErrorPlanner.ofClaim(view);
        if (problem == null && defaults.size() != 1) {
            problem =
                    defaults.isEmpty()
                            ? "cannot find default snapshot class"
                            : defaults.size() + " default snapshot classes were found";
        }
        if (problem != null) {
            return SnapshotErrorPlanner.of(
                    view,
                    "SetDefaultSnapshotClassFailed",
                    "Failed to set default snapshot class with error " + problem);
        }
        var name = defaults.getFirst().getMetadata().getName();
        return List.of(
                new SnapshotStep.Patch(
                        view.snapshot().object(),
                        false,
                        Map.of("spec", Map.of("volumeSnapshotClassName", name))));
    }

    /** Plans to add the source claim's finalizer, and then to create the VolumeSnapshotContent. */
    private static List<SnapshotStep> createContent(
            SnapshotSyncState view, GenericKubernetesResource snapshotClass) {
        var problem = SnapshotErrorPlanner.ofCreation(view);
        var claim = view.claim();
        var volume = view.volume();
        var node = view.node();
        if (problem != null || claim == null || volume == null || node == null) {
            return SnapshotErrorPlanner.of(
                    view,
                    "SnapshotContentCreationFailed",
                    "Failed to create snapshot content with error " + problem);
        }
        if (!claim.getMetadata().getFinalizers().contains(SnapshotApiConstants.PVC_FINALIZER)) {
            var finalizers = new ArrayList<>(claim.getMetadata().getFinalizers());
            finalizers.add(SnapshotApiConstants.PVC_FINALIZER);
            return List.of(SnapshotStep.Patch.ofFinalizers(claim, finalizers));
        }
        var handle = new NodeDirectoryRef(node, volume.getMetadata().getName());
        return List.of(
                new SnapshotStep.Create(content(view.snapshot(), snapshotClass, handle)),
                new SnapshotStep.RecordEvent(
                        view.snapshot().object(),
                        false,
                        "CreatingSnapshot",
                        "Waiting for a snapshot %s to be created by the CSI driver."
                                .formatted(view.snapshot().key())));
    }

    private static Map<String, Object> content(
            VolumeSnapshotView snapshot,
            GenericKubernetesResource snapshotClass,
            NodeDirectoryRef volume) {
        return Map.of(
                "apiVersion",
                SnapshotApiConstants.GROUP + "/" + SnapshotApiConstants.VERSION,
                "kind",
                "VolumeSnapshotContent",
                "metadata",
                Map.of(
                        "name",
                        snapshot.contentName(),
                        "finalizers",
                        List.of(SnapshotApiConstants.CONTENT_FINALIZER)),
                "spec",
                Map.of(
                        "deletionPolicy",
                        Objects.requireNonNull(snapshotClass.get("deletionPolicy")),
                        "driver",
                        NodeDirectoryClient.DRIVER,
                        "source",
                        Map.of("volumeHandle", volume.toString()),
                        "sourceVolumeMode",
                        "Filesystem",
                        "volumeSnapshotClassName",
                        snapshotClass.getMetadata().getName(),
                        "volumeSnapshotRef",
                        reference(snapshot)));
    }

    /** Copies the VolumeSnapshotContent's status to the VolumeSnapshot. */
    private static List<SnapshotStep> updateStatus(
            VolumeSnapshotView snapshot, SnapshotContentView content) {
        var status = new LinkedHashMap<String, @Nullable Object>();
        var steps = new ArrayList<SnapshotStep>();
        if (snapshot.boundContent() == null) {
            status.put("boundVolumeSnapshotContentName", content.name());
        }
        var time = content.creationTime();
        if (time != null && snapshot.object().get("status", "creationTime") == null) {
            status.put("creationTime", ApiTimestamps.seconds(Instant.ofEpochSecond(0, time)));
            steps.add(
                    event(
                            snapshot,
                            "SnapshotCreated",
                            "was successfully created by the CSI driver"));
        }
        var size = content.restoreSize();
        if (size != null && snapshot.restoreSize() == null) {
            status.put("restoreSize", quantity(size));
        }
        if (!Objects.equals(snapshot.object().get("status", "readyToUse"), content.isReady())) {
            status.put("readyToUse", content.isReady());
            if (content.isReady()) {
                steps.add(event(snapshot, "SnapshotReady", "is ready to use"));
            }
        }
        if (!Objects.equals(snapshot.error(), content.error())) {
            status.put("error", content.error());
        }
        if (!status.isEmpty()) {
            steps.addFirst(
                    new SnapshotStep.Patch(snapshot.object(), true, Map.of("status", status)));
        }
        return steps;
    }

    private static SnapshotStep event(VolumeSnapshotView snapshot, String reason, String what) {
        return new SnapshotStep.RecordEvent(
                snapshot.object(),
                false,
                reason,
                "Snapshot %s %s.".formatted(snapshot.key(), what));
    }

    /** Formats a byte count as upstream does: 1073741824 is 1Gi. */
    static String quantity(long bytes) {
        int unit = 0;
        long count = bytes;
        while (count > 0 && count % UNIT == 0 && unit < UNITS.size() - 1) {
            count /= UNIT;
            unit++;
        }
        return count + UNITS.get(unit);
    }
}
