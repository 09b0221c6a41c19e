package dev.kaptan.standalone.snapshot.volumes;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.snapshot.SnapshotManifest;

import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the volumes whose data a saved cluster lacks, and which a copy of it would therefore
 * share with the original. A type that this class does not know is one of them.
 */
public final class ExternalVolumes {

    /** The fields of a Pod's volume that refer to no data beyond the Pod and the API. */
    private static final Set<String> CONTAINED =
            Set.of(
                    "name",
                    "configMap",
                    "csi",
                    "downwardAPI",
                    "emptyDir",
                    "ephemeral",
                    "image",
                    "persistentVolumeClaim",
                    "projected",
                    "secret");

    private static final int MAX_NAMED = 5;

    private final SnapshotManifest cluster;
    private final boolean withVolumes;
    private final SortedSet<String> found = new TreeSet<>();

    /**
     * @param withVolumes whether the {@link VolumeData} is saved
     */
    public ExternalVolumes(SnapshotManifest cluster, boolean withVolumes) {
        this.cluster = cluster;
        this.withVolumes = withVolumes;
    }

    /** Adds a PersistentVolume, unless {@link VolumeReconciler} gives a copy its own. */
    public void addPersistentVolume(JsonNode volume) {
        var path = Json.text(volume, "spec", "local", "path");
        var parts = VolumeReconciler.DIRECTORY.matcher(path);
        boolean own =
                parts.matches()
                        && cluster.nodeNames().contains(parts.group(1))
                        && (parts.group(2).startsWith(VolumeReconciler.PROVISIONED)
                                || (withVolumes && Path.of(path).startsWith(cluster.directory())));
        if (!own) {
            found.add("PersistentVolume " + Json.text(volume, "metadata", "name"));
        }
    }

    /** Adds what the containers of a Pod, or of any Pod template in an object, can write to. */
    public void addPodVolumes(JsonNode object) {
        if (Json.text(object, "kind").equals("Pod")
                && Json.text(object, "status", "phase").matches("Succeeded|Failed")) {
            return;
        }
        for (var spec : object.findParents("volumes")) {
            for (var volume : spec.path("volumes")) {
                if (isWritable(spec, Json.text(volume, "name"))) {
                    volume.propertyStream()
                            .filter(source -> !CONTAINED.contains(source.getKey()))
                            .filter(source -> !source.getValue().path("readOnly").asBoolean(false))
                            .forEach(source ->
                                    found.add(
                                            (source.getKey()
                                                            + " "
                                                            + Json.text(source.getValue(), "path"))
                                                    .strip()));
                }
            }
        }
    }

    private static boolean isWritable(JsonNode spec, String volume) {
        return Stream.of("initContainers", "containers", "ephemeralContainers")
                .flatMap(field -> spec.path(field).valueStream())
                .flatMap(container -> container.path("volumeMounts").valueStream())
                .anyMatch(mount ->
                        Json.text(mount, "name").equals(volume)
                                && !mount.path("readOnly").asBoolean(false));
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /** Names the first few, without any control character that a file has supplied. */
    @Override
    public String toString() {
        List<String> named = found.stream().limit(MAX_NAMED).toList();
        return String.join(", ", named).replaceAll("\\p{Cc}", "?")
                + (found.size() > MAX_NAMED ? " and " + (found.size() - MAX_NAMED) + " more" : "");
    }
}
