package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Finds the objects that a Pod spec refers to. */
public final class PodReferences {

    /**
     * A ConfigMap, Secret, PersistentVolumeClaim or ServiceAccount that a Pod uses.
     *
     * @param key empty if the Pod needs no particular one
     */
    public record Use(ObjectRef object, String key, boolean optional) {}

    private final ObjectRef owner;
    private final List<Use> uses = new ArrayList<>();

    private PodReferences(ObjectRef owner) {
        this.owner = owner;
    }

    /** Leaves out the volumes that no container mounts, as the kubelet does. */
    public static List<Use> of(ObjectRef owner, JsonNode podSpec) {
        var found = new PodReferences(owner);
        var mounted = new HashSet<String>();
        found.add("ServiceAccount", podSpec, "serviceAccountName");
        for (var container : containers(podSpec)) {
            Stream.of("volumeMounts", "volumeDevices")
                    .flatMap(field -> container.path(field).valueStream())
                    .forEach(mount -> mounted.add(Json.text(mount, "name")));
            for (var variable : container.path("env")) {
                found.add("ConfigMap", Json.at(variable, "valueFrom", "configMapKeyRef"), "name");
                found.add("Secret", Json.at(variable, "valueFrom", "secretKeyRef"), "name");
            }
            for (var source : container.path("envFrom")) {
                found.add("ConfigMap", source.path("configMapRef"), "name");
                found.add("Secret", source.path("secretRef"), "name");
            }
        }
        podSpec.path("volumes")
                .valueStream()
                .filter(each -> mounted.contains(Json.text(each, "name")))
                .forEach(found::addVolume);
        return List.copyOf(found.uses);
    }

    /** Returns the init containers and the others. */
    public static List<JsonNode> containers(JsonNode podSpec) {
        return Stream.of("initContainers", "containers")
                .flatMap(field -> podSpec.path(field).valueStream())
                .toList();
    }

    private void addVolume(JsonNode volume) {
        add("ConfigMap", volume.path("configMap"), "name");
        add("Secret", volume.path("secret"), "secretName");
        add("PersistentVolumeClaim", volume.path("persistentVolumeClaim"), "claimName");
        for (var source : Json.at(volume, "projected", "sources")) {
            add("ConfigMap", source.path("configMap"), "name");
            add("Secret", source.path("secret"), "name");
        }
    }

    private void add(String kind, JsonNode reference, String nameField) {
        var name = Json.text(reference, nameField);
        if (!name.isEmpty()) {
            Stream.concat(Stream.of(reference), reference.path("items").valueStream())
                    .forEach(each ->
                            uses.add(
                                    new Use(
                                            owner.sibling(kind, name),
                                            Json.text(each, "key"),
                                            reference.path("optional").asBoolean(false))));
        }
    }
}
