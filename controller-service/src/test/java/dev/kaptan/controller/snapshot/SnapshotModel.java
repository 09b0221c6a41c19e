package dev.kaptan.controller.snapshot;

import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A model of the snapshots of one namespace and one node, to which steps are applied as the API
 * server and the node would apply them.
 */
final class SnapshotModel {
    private static final String NAMESPACE = "ns";

    final Map<String, Map<String, Object>> snapshots = new LinkedHashMap<>();
    final Map<String, Map<String, Object>> contents = new LinkedHashMap<>();
    final Map<String, Map<String, Object>> classes = new LinkedHashMap<>();
    final Map<String, PersistentVolumeClaim> claims = new LinkedHashMap<>();
    final Map<String, PersistentVolume> volumes = new LinkedHashMap<>();
    final Set<String> restored = new TreeSet<>();

    /** The snapshot directories on the node. */
    final Set<String> data = new TreeSet<>();

    final List<String> events = new ArrayList<>();
    Instant now = Instant.parse("2026-01-01T12:00:00Z");
    boolean nodeResponds = true;
    private int uids;

    SnapshotModel() {
        snapshotClass("standard", NodeDirectoryClient.DRIVER, "Delete", true);
    }

    void snapshotClass(String name, String driver, String policy, boolean standard) {
        var created = object("VolumeSnapshotClass", name, null);
        created.put("driver", driver);
        created.put("deletionPolicy", policy);
        if (standard) {
            metadata(created)
                    .put(
                            "annotations",
                            new HashMap<>(Map.of(SnapshotApiConstants.DEFAULT_CLASS, "true")));
        }
        classes.put(name, created);
    }

    private Map<String, Object> object(String kind, String name, String namespace) {
        var metadata = new HashMap<String, Object>();
        metadata.put("name", name);
        metadata.put("uid", "uid-" + name + "-" + uids++);
        metadata.put("resourceVersion", "1");
        if (namespace != null) {
            metadata.put("namespace", namespace);
        }
        var created = new HashMap<String, Object>();
        created.put("apiVersion", "snapshot.storage.k8s.io/v1");
        created.put("kind", kind);
        created.put("metadata", metadata);
        return created;
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> metadata(Map<String, Object> object) {
        return (Map<String, Object>) object.get("metadata");
    }

    /**
     * @param source the source field, such as {@code persistentVolumeClaimName}, which is set to
     *     the value
     */
    Map<String, Object> snapshot(String name, String className, String source, String value) {
        var created = object("VolumeSnapshot", name, NAMESPACE);
        var spec = new HashMap<String, Object>(Map.of("source", Map.of(source, value)));
        if (className != null) {
            spec.put("volumeSnapshotClassName", className);
        }
        created.put("spec", spec);
        snapshots.put(name, created);
        return created;
    }

    /** Adds a claim, bound or not, with a volume of the built-in class. */
    void claim(String name, boolean bound) {
        claims.put(
                name,
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(name)
                        .withUid("uid-" + name)
                        .withFinalizers("kubernetes.io/pvc-protection")
                        .endMetadata()
                        .withNewSpec()
                        .withVolumeName(bound ? "pvc-" + name : null)
                        .endSpec()
                        .withNewStatus()
                        .withPhase(bound ? "Bound" : "Pending")
                        .endStatus()
                        .build());
        if (bound) {
            volumes.put(
                    "pvc-" + name,
                    new PersistentVolumeBuilder()
                            .withNewMetadata()
                            .withName("pvc-" + name)
                            .addToAnnotations(
                                    "pv.kubernetes.io/provisioned-by", NodeDirectoryClient.DRIVER)
                            .endMetadata()
                            .withNewSpec()
                            .withNewClaimRef()
                            .withUid("uid-" + name)
                            .endClaimRef()
                            .endSpec()
                            .build());
        }
    }

    static GenericKubernetesResource typed(Map<String, Object> object) {
        return Serialization.unmarshal(
                Serialization.asJson(object), GenericKubernetesResource.class);
    }

    List<SnapshotStep> plan(String name) {
        var snapshot = new VolumeSnapshotView(typed(snapshots.get(name)));
        var content = contents.get(snapshot.contentName());
        var claim = snapshot.claim() == null ? null : claims.get(snapshot.claim());
        var volume = claim == null ? null : volumes.get(claim.getSpec().getVolumeName());
        return SnapshotPlanner.plan(
                new SnapshotSyncState(
                        snapshot,
                        content == null ? null : new SnapshotContentView(typed(content)),
                        classes.values().stream().map(SnapshotModel::typed).toList(),
                        claim,
                        volume,
                        volume == null ? null : "n1",
                        restored.contains(name),
                        snapshots.values().stream()
                                .map(each -> new VolumeSnapshotView(typed(each)))
                                .filter(each -> !each.uid().equals(snapshot.uid()))
                                .anyMatch(each ->
                                        snapshot.claim() != null
                                                && snapshot.claim().equals(each.claim())
                                                && !each.isReady()),
                        now));
    }

    /** Plans and executes until only Event steps remain. */
    void settle() {
        for (int round = 0; round < 60; round++) {
            boolean changed = false;
            for (var name : List.copyOf(snapshots.keySet())) {
                changed |= snapshots.containsKey(name) && execute(plan(name));
            }
            for (var name : List.copyOf(contents.keySet())) {
                changed |=
                        execute(
                                SnapshotContentPlanner.plan(
                                        new SnapshotContentView(typed(contents.get(name)))));
            }
            if (!changed) {
                return;
            }
        }
        throw new AssertionError("plans never end: " + snapshots + contents + events);
    }

    private boolean execute(List<SnapshotStep> steps) {
        boolean changed = false;
        for (var step : steps) {
            switch (step) {
                case SnapshotStep.Patch patch -> {
                    patch(patch);
                    changed = true;
                }
                case SnapshotStep.Create(var content) -> {
                    var created = object("VolumeSnapshotContent", name(content), null);
                    merge(created, content);
                    contents.putIfAbsent(name(content), created);
                    changed = true;
                }
                case SnapshotStep.Delete(var content) -> {
                    delete(contents, content.name());
                    changed = true;
                }
                case SnapshotStep.RecordEvent tell ->
                        events.add(tell.reason() + ": " + tell.message());
                case SnapshotStep.Retry retry -> {}
                case SnapshotStep.NodeStep waiting -> changed |= executeOnNode(waiting);
            }
        }
        return changed;
    }

    private static String name(Map<String, ?> content) {
        return ((Map<?, ?>) content.get("metadata")).get("name").toString();
    }

    private boolean executeOnNode(SnapshotStep.NodeStep step) {
        if (!nodeResponds) {
            return false;
        }
        var content = step.content();
        var directory = "snapshot-" + content.snapshotUid();
        switch (step) {
            case SnapshotStep.CreateOnNode take -> {
                data.add(directory);
                markReady(content, "n1/" + directory);
            }
            case SnapshotStep.CheckOnNode find ->
                    markReady(content, content.preProvisionedHandle());
            case SnapshotStep.DeleteOnNode erase -> {
                data.remove(directory);
                patch(SnapshotContentPlanner.removeFinalizer(content));
            }
        }
        return true;
    }

    private void markReady(SnapshotContentView content, String handle) {
        var status =
                Map.of(
                        "readyToUse",
                        true,
                        "snapshotHandle",
                        handle,
                        "creationTime",
                        1_767_268_800_000_000_000L,
                        "restoreSize",
                        1L << 30);
        patch(new SnapshotStep.Patch(content.object(), true, Map.of("status", status)));
    }

    private void patch(SnapshotStep.Patch patch) {
        var name = patch.object().getMetadata().getName();
        if (patch.object() instanceof PersistentVolumeClaim claim) {
            var tree = tree(claim);
            merge(tree, patch.change());
            claims.put(
                    name,
                    Serialization.unmarshal(
                            Serialization.asJson(tree), PersistentVolumeClaim.class));
            return;
        }
        var all = patch.object().getKind().equals("VolumeSnapshot") ? snapshots : contents;
        merge(all.get(name), patch.change());
        removeIfFinalized(all, name);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> tree(HasMetadata object) {
        return Serialization.unmarshal(Serialization.asJson(object), Map.class);
    }

    /** Applies a JSON merge patch (RFC 7396). */
    @SuppressWarnings("unchecked")
    private static void merge(Map<String, Object> target, Map<String, ?> patch) {
        patch.forEach((name, value) -> {
            if (value == null) {
                target.remove(name);
            } else if (value instanceof Map<?, ?> part) {
                var old = target.get(name) instanceof Map<?, ?> there ? there : Map.of();
                var fresh = new HashMap<String, Object>((Map<String, Object>) old);
                merge(fresh, (Map<String, ?>) part);
                target.put(name, fresh);
            } else {
                target.put(name, value);
            }
        });
    }

    void delete(Map<String, Map<String, Object>> all, String name) {
        metadata(all.get(name)).put("deletionTimestamp", "2026-01-01T12:00:00Z");
        removeIfFinalized(all, name);
    }

    private static void removeIfFinalized(Map<String, Map<String, Object>> all, String name) {
        var object = all.get(name);
        if (object != null
                && metadata(object).containsKey("deletionTimestamp")
                && !(metadata(object).get("finalizers") instanceof List<?> left
                        && !left.isEmpty())) {
            all.remove(name);
        }
    }

    /** Returns a field of a snapshot's status. */
    Object field(String snapshot, String... path) {
        return typed(snapshots.get(snapshot)).get((Object[]) path);
    }
}
