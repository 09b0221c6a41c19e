package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Validates a Pod's volumes as upstream does. */
final class PodVolumeValidation {

    private static final int MAX_MODE = 0777;

    private static final long MAX_EXPIRATION_SECONDS = 1L << 32;

    private PodVolumeValidation() {}

    /** Validates all volumes and returns them by name. */
    static Map<String, JsonNode> validate(JsonNode spec, String path, FieldErrors errors) {
        var byName = new HashMap<String, JsonNode>();
        Set<String> names = new HashSet<>();
        List<ObjectNode> volumes = Json.objectsAt(spec, "volumes");
        for (int i = 0; i < volumes.size(); i++) {
            String place = path + "[" + i + "]";
            validateName(volumes.get(i).path("name").asString(""), place + ".name", names, errors);
            validateSource(volumes.get(i), place, errors);
            byName.put(Json.text(volumes.get(i), "name"), volumes.get(i));
        }
        return byName;
    }

    private static void validateName(
            String name, String path, Set<String> names, FieldErrors errors) {
        List<String> wrong = NameValidation.dnsLabel(name);
        if (name.isEmpty()) {
            errors.required(path);
        } else if (!wrong.isEmpty()) {
            errors.invalid(path, name, wrong);
        } else if (!names.add(name)) {
            errors.duplicate(path, name);
        }
    }

    private static void validateSource(ObjectNode volume, String path, FieldErrors errors) {
        List<String> sources =
                volume.propertyStream()
                        .map(entry -> entry.getKey())
                        .filter(field -> !field.equals("name"))
                        .toList();
        if (sources.isEmpty()) {
            errors.required(path, "must specify a volume type");
            return;
        }
        for (String extra : sources.subList(1, sources.size())) {
            errors.forbidden(path + "." + extra, "may not specify more than 1 volume type");
        }
        String source = sources.getFirst();
        JsonNode value = volume.path(source);
        String place = path + "." + source;
        switch (source) {
            case "configMap" -> validateReference(value, "name", place, errors);
            case "secret" -> validateReference(value, "secretName", place, errors);
            case "persistentVolumeClaim" -> requireField(value, "claimName", place, errors);
            case "projected" -> validateProjected(value, place, errors);
            case "downwardAPI" -> {
                validateMode(value, "defaultMode", place, errors);
                Json.objectsAt(value, "items")
                        .forEach(file -> DownwardApiValidation.validateFile(file, place, errors));
            }
            case "gcePersistentDisk" ->
                    VolumeSourceValidation.validate(
                            source, new Field(value, path + ".persistentDisk", errors), false);
            case "image" ->
                    new Field(value, place, errors)
                            .get("pullPolicy")
                            .checkOneOf("Always", "IfNotPresent", "Never");
            case "ephemeral" -> validateEphemeral(value, place + ".volumeClaimTemplate", errors);
            case "emptyDir" -> {
                if (value.path("sizeLimit").asString("").startsWith("-")) {
                    errors.forbidden(
                            place + ".sizeLimit",
                            "SizeLimit field must be a valid resource quantity");
                }
            }
            default ->
                    VolumeSourceValidation.validate(source, new Field(value, place, errors), false);
        }
    }

    private static void requireField(
            JsonNode value, String field, String path, FieldErrors errors) {
        if (value.path(field).asString("").isEmpty()) {
            errors.required(path + "." + field);
        }
    }

    private static void validateReference(
            JsonNode value, String name, String path, FieldErrors errors) {
        requireField(value, name, path, errors);
        validateMode(value, "defaultMode", path, errors);
        validateItems(value.path("items"), path + ".items", errors);
    }

    private static void validateEphemeral(JsonNode volume, String path, FieldErrors errors) {
        JsonNode template = volume.path("volumeClaimTemplate");
        if (!template.isObject()) {
            errors.required(path);
            return;
        }
        ObjectMetaValidation.validateTemplate(new Field(template, path, errors).get("metadata"));
        PersistentVolumeClaimValidation.validateSpec(template.path("spec"), path + ".spec", errors);
    }

    static void validateMode(JsonNode value, String field, String path, FieldErrors errors) {
        long mode = value.path(field).asLong(0);
        if (mode < 0 || mode > MAX_MODE) {
            errors.invalid(
                    path + "." + field,
                    mode,
                    "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    private static void validateItems(JsonNode items, String path, FieldErrors errors) {
        for (int i = 0; i < items.size(); i++) {
            String place = path + "[" + i + "]";
            requireField(items.get(i), "key", place, errors);
            requireField(items.get(i), "path", place, errors);
            validateTargetPath(items.get(i).path("path").asString(""), place + ".path", errors);
            validateMode(items.get(i), "mode", place, errors);
        }
    }

    private static void validateProjected(JsonNode value, String path, FieldErrors errors) {
        validateMode(value, "defaultMode", path, errors);
        JsonNode sources = value.path("sources");
        var files = new HashSet<String>();
        for (int i = 0; i < sources.size(); i++) {
            String place = path + ".sources[" + i + "]";
            JsonNode token = sources.get(i).path("serviceAccountToken");
            if (token.isObject()) {
                validateToken(token, place + ".serviceAccountToken", errors);
                new Field(token.path("path"), path + ".path", errors)
                        .checkRequired(PathValidation::descending);
            }
            if (sources.get(i).size() > 1) {
                errors.forbidden(place, "may not specify more than 1 volume type per source");
            }
            for (String named : List.of("configMap", "secret")) {
                JsonNode source = sources.get(i).path(named);
                if (source.isObject()) {
                    requireField(source, "name", place + "." + named, errors);
                    validateItems(source.path("items"), place + "." + named + ".items", errors);
                    String name = source.path("name").asString("");
                    validateUniquePaths(source.path("items"), file -> name, files, path, errors);
                }
            }
            JsonNode own = sources.get(i).path("downwardAPI").path("items");
            own.forEach(file ->
                    DownwardApiValidation.validateFile(file, place + ".downwardAPI", errors));
            validateUniquePaths(own, file -> file.path("path").asString(""), files, path, errors);
            new CertificateProjectionValidation(path, files, errors)
                    .validate(sources.get(i), place);
        }
    }

    private static void validateUniquePaths(
            JsonNode items,
            Function<JsonNode, String> shown,
            Set<String> files,
            String path,
            FieldErrors errors) {
        for (JsonNode item : items) {
            String file = item.path("path").asString("");
            if (!file.isEmpty() && !files.add(file)) {
                errors.invalid(path, shown.apply(item), "conflicting duplicate paths");
            }
        }
    }

    private static void validateToken(JsonNode token, String path, FieldErrors errors) {
        long expiration = token.path("expirationSeconds").asLong(3600);
        if (expiration < 600) {
            errors.invalid(
                    path + ".expirationSeconds",
                    expiration,
                    "may not specify a duration less than 10 minutes");
        } else if (expiration > MAX_EXPIRATION_SECONDS) {
            errors.invalid(
                    path + ".expirationSeconds",
                    expiration,
                    "may not specify a duration larger than 2^32 seconds");
        }
    }

    /** A path within a volume must be relative and must not escape the volume. */
    static void validateRelativePath(String path, String place, FieldErrors errors) {
        errors.invalid(place, path, PathValidation.descending(path));
    }

    /**
     * Validates the path of a file written into a volume. Names that start with two dots are
     * reserved for the volume's own files.
     */
    static void validateTargetPath(String path, String place, FieldErrors errors) {
        validateRelativePath(path, place, errors);
        if (path.startsWith("..") && !path.startsWith("../")) {
            errors.invalid(place, path, "must not start with '..'");
        }
    }
}
