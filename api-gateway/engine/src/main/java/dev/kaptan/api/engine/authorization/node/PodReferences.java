package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The names of the objects that a Pod references in its own namespace. */
public record PodReferences(
        Set<String> secrets,
        Set<String> configMaps,
        Set<String> claims,
        Set<String> deviceClaims,
        String serviceAccount) {

    private static final List<String> CONTAINERS =
            List.of("containers", "initContainers", "ephemeralContainers");

    /** The fields in which volume sources reference Secrets, besides {@code secret} itself. */
    private static final List<String> SECRET_REFERENCES =
            List.of("secretRef", "nodePublishSecretRef");

    public static PodReferences of(ObjectNode pod) {
        var references =
                new PodReferences(
                        new HashSet<>(),
                        new HashSet<>(),
                        new HashSet<>(),
                        new HashSet<>(),
                        Json.text(pod, "spec", "serviceAccountName"));
        JsonNode spec = pod.path("spec");
        add(references.secrets, spec.path("imagePullSecrets"), "name");
        spec.path("volumes")
                .forEach(volume -> references.addVolume(MetadataFields.name(pod), volume));
        for (String list : CONTAINERS) {
            spec.path(list).forEach(references::addContainer);
        }
        references.addDeviceClaims(spec, pod.path("status"));
        return references;
    }

    /** Adds the Pod's ResourceClaims, including generated ones, which only its status names. */
    private void addDeviceClaims(JsonNode spec, JsonNode status) {
        add(deviceClaims, spec.path("resourceClaims"), "resourceClaimName");
        add(deviceClaims, status.path("resourceClaimStatuses"), "resourceClaimName");
        add(deviceClaims, status.path("extendedResourceClaimStatus"), "resourceClaimName");
    }

    private void addVolume(String pod, JsonNode volume) {
        if (volume.has("ephemeral")) {
            claims.add(pod + "-" + volume.path("name").asString(""));
        }
        add(claims, volume.path("persistentVolumeClaim"), "claimName");
        add(configMaps, volume.path("configMap"), "name");
        for (JsonNode source : volume) {
            add(secrets, source, "secretName");
            SECRET_REFERENCES.forEach(field -> add(secrets, source.path(field), "name"));
        }
        for (JsonNode source : volume.path("projected").path("sources")) {
            add(secrets, source.path("secret"), "name");
            add(configMaps, source.path("configMap"), "name");
        }
    }

    private void addContainer(JsonNode container) {
        for (JsonNode source : container.path("envFrom")) {
            add(secrets, source.path("secretRef"), "name");
            add(configMaps, source.path("configMapRef"), "name");
        }
        for (JsonNode variable : container.path("env")) {
            add(secrets, variable.path("valueFrom").path("secretKeyRef"), "name");
            add(configMaps, variable.path("valueFrom").path("configMapKeyRef"), "name");
        }
    }

    private static void add(Set<String> names, JsonNode reference, String field) {
        if (reference.isArray()) {
            reference.forEach(entry -> add(names, entry, field));
        } else if (!reference.path(field).asString("").isEmpty()) {
            names.add(reference.path(field).asString());
        }
    }
}
