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

/** Snapshots of one namespace and one node, changed by steps as API server and node would. */
final class SnapshotModel {
    private static final String NAMESPACE = "ns";

    final Map<String, Map<String, Object>> snapshots = new LinkedHashMap<>();
    final Map<String, Map<String, Object>> contents = new LinkedHashMap<>();
    final Map<String, Map<String, Object>> classes = new LinkedHashMap<>();
    final Map<String, PersistentVolumeClaim> claims = new LinkedHashMap<>();
    final Map<String, PersistentVolume> volumes = new LinkedHashMap<>();
    final Set<String> restored = new TreeSet<>();

    /** The directories of snapshots that the node has. */
    final Set<String> data = new TreeSet<>();

    final List<String> told = new ArrayList<>();
    Instant now = Instant.parse("2026-01-01T12:00:00Z");
    boolean nodeAnswers = true;
    private int uids;

    SnapshotModel() {
        snapshotClass("standard", NodeDirectoryClient.DRIVER, "Delete", true);
    }

    void snapshotClass(String name, String driver, String policy, boolean standard) {
        var made = object("VolumeSnapshotClass", name, null);
        made.put("driver", driver);
        made.put("deletionPolicy", policy);
        if (standard) {
            metadata(made)
                    .put("annotations", new HashMap<>(Map.of(SnapshotApi.DEFAULT_CLASS, "true")));
        }
        classes.put(name, made);
    }

    private Map<String, Object> object(String kind, String name, String namespace) {
        var metadata = new HashMap<String, Object>();
        metadata.put("name", name);
        metadata.put("uid", "uid-" + name + "-" + uids++);
        metadata.put("resourceVersion", "1");
        if (namespace != null) {
            metadata.put("namespace", namespace);
        }
        var made = new HashMap<String, Object>();
        made.put("apiVersion", "snapshot.storage.k8s.io/v1");
        made.put("kind", kind);
        made.put("metadata", metadata);
        return made;
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> metadata(Map<String, Object> object) {
        return (Map<String, Object>) object.get("metadata");
    }

    /**
     * @param source such as {@code persistentVolumeClaimName}, with its value
     */
    Map<String, Object> snapshot(String name, String className, String source, String value) {
        var made = object("VolumeSnapshot", name, NAMESPACE);
        var spec = new HashMap<String, Object>(Map.of("source", Map.of(source, value)));
        if (className != null) {
            spec.put("volumeSnapshotClassName", className);
        }
        made.put("spec", spec);
        snapshots.put(name, made);
        return made;
    }

    /** A claim with a volume of the built-in class, bound or not. */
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

    /** Plans and carries out until only words are left. */
    void settle() {
        for (int round = 0; round < 60; round++) {
            boolean changed = false;
            for (var name : List.copyOf(snapshots.keySet())) {
                changed |= snapshots.containsKey(name) && carryOut(plan(name));
            }
            for (var name : List.copyOf(contents.keySet())) {
                changed |= carryOut(SnapshotContentPlanner.plan(new SnapshotContentView(typed(contents.get(name)))));
            }
            if (!changed) {
                return;
            }
        }
        throw new AssertionError("plans never end: " + snapshots + contents + told);
    }

    private boolean carryOut(List<SnapshotStep> steps) {
        boolean changed = false;
        for (var step : steps) {
            switch (step) {
                case SnapshotStep.Patch patch -> {
                    patch(patch);
                    changed = true;
                }
                case SnapshotStep.Create(var content) -> {
                    var made = object("VolumeSnapshotContent", name(content), null);
                    merge(made, content);
                    contents.putIfAbsent(name(content), made);
                    changed = true;
                }
                case SnapshotStep.Delete(var content) -> {
                    delete(contents, content.name());
                    changed = true;
                }
                case SnapshotStep.RecordEvent tell -> told.add(tell.reason() + ": " + tell.message());
                case SnapshotStep.Retry retry -> {}
                case SnapshotStep.NodeStep waiting -> changed |= askNode(waiting);
            }
        }
        return changed;
    }

    private static String name(Map<String, ?> content) {
        return ((Map<?, ?>) content.get("metadata")).get("name").toString();
    }

    private boolean askNode(SnapshotStep.NodeStep step) {
        if (!nodeAnswers) {
            return false;
        }
        var content = step.content();
        var directory = "snapshot-" + content.snapshotUid();
        switch (step) {
            case SnapshotStep.CreateOnNode take -> {
                data.add(directory);
                show(content, "n1/" + directory);
            }
            case SnapshotStep.CheckOnNode find -> show(content, content.preparedHandle());
            case SnapshotStep.DeleteOnNode erase -> {
                data.remove(directory);
                patch(SnapshotContentPlanner.release(content));
            }
        }
        return true;
    }

    private void show(SnapshotContentView content, String handle) {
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
        goIfFree(all, name);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> tree(HasMetadata object) {
        return Serialization.unmarshal(Serialization.asJson(object), Map.class);
    }

    /** RFC 7396. */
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
        goIfFree(all, name);
    }

    private static void goIfFree(Map<String, Map<String, Object>> all, String name) {
        var object = all.get(name);
        if (object != null
                && metadata(object).containsKey("deletionTimestamp")
                && !(metadata(object).get("finalizers") instanceof List<?> left
                        && !left.isEmpty())) {
            all.remove(name);
        }
    }

    /** A field of a snapshot's status. */
    Object shown(String snapshot, String... path) {
        return typed(snapshots.get(snapshot)).get((Object[]) path);
    }
}
