package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** What upstream asks of a pod's volumes. */
final class PodVolumeValidation {

    private static final int HIGHEST_MODE = 0777;
    private static final int LONGEST_DRIVER = 63;
    private static final long LONGEST_EXPIRATION = 1L << 32;

    private PodVolumeValidation() {}

    /** Checks all volumes and answers their names. */
    static Set<String> validate(JsonNode spec, String path, FieldErrors errors) {
        Set<String> names = new HashSet<>();
        List<ObjectNode> volumes = Json.objectsAt(spec, "volumes");
        for (int i = 0; i < volumes.size(); i++) {
            String place = path + "[" + i + "]";
            name(volumes.get(i).path("name").asString(""), place + ".name", names, errors);
            source(volumes.get(i), place, errors);
        }
        return names;
    }

    private static void name(String name, String path, Set<String> names, FieldErrors errors) {
        List<String> wrong = NameValidation.dnsLabel(name);
        if (name.isEmpty()) {
            errors.required(path);
        } else if (!wrong.isEmpty()) {
            errors.invalid(path, name, wrong);
        } else if (!names.add(name)) {
            errors.duplicate(path, name);
        }
    }

    private static void source(ObjectNode volume, String path, FieldErrors errors) {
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
            case "hostPath" -> hostPath(value, place, errors);
            case "configMap" -> reference(value, "name", place, errors);
            case "secret" -> reference(value, "secretName", place, errors);
            case "persistentVolumeClaim" -> required(value, "claimName", place, errors);
            case "projected" -> projected(value, place, errors);
            case "downwardAPI" -> {
                mode(value, "defaultMode", place, errors);
                Json.objectsAt(value, "items")
                        .forEach(file -> DownwardApiValidation.file(file, place, errors));
            }
            case "csi" -> driver(value.path("driver").asString(""), place + ".driver", errors);
            case "ephemeral" -> ephemeral(value, place + ".volumeClaimTemplate", errors);
            case "emptyDir" -> {
                if (value.path("sizeLimit").asString("").startsWith("-")) {
                    errors.forbidden(
                            place + ".sizeLimit",
                            "SizeLimit field must be a valid resource quantity");
                }
            }
            case "nfs" -> {
                required(value, "server", place, errors);
                required(value, "path", place, errors);
                String directory = value.path("path").asString("/");
                if (!directory.isEmpty() && !directory.startsWith("/")) {
                    errors.invalid(place + ".path", directory, "must be an absolute path");
                }
            }
            default -> {}
        }
    }

    private static void required(JsonNode value, String field, String path, FieldErrors errors) {
        if (value.path(field).asString("").isEmpty()) {
            errors.required(path + "." + field);
        }
    }

    private static void hostPath(JsonNode value, String path, FieldErrors errors) {
        String directory = value.path("path").asString("");
        if (directory.isEmpty()) {
            errors.required(path + ".path");
        } else if (climbs(directory)) {
            errors.invalid(path + ".path", directory, "must not contain '..'");
        }
    }

    private static void reference(JsonNode value, String name, String path, FieldErrors errors) {
        required(value, name, path, errors);
        mode(value, "defaultMode", path, errors);
        items(value.path("items"), path + ".items", errors);
    }

    private static void driver(String name, String path, FieldErrors errors) {
        errors.name(path, name, text -> NameValidation.dnsSubdomain(text.toLowerCase(Locale.ROOT)));
        if (name.length() > LONGEST_DRIVER) {
            errors.tooLong(path, LONGEST_DRIVER);
        }
    }

    private static void ephemeral(JsonNode volume, String path, FieldErrors errors) {
        JsonNode template = volume.path("volumeClaimTemplate");
        if (!template.isObject()) {
            errors.required(path);
            return;
        }
        errors.addAll(
                ObjectMetaValidation.labels(
                        Json.at(template, "metadata", "labels"), path + ".metadata.labels"));
        if (!Json.text(template, "metadata", "name").isEmpty()) {
            errors.forbidden(path + ".metadata.name", "cannot be set");
        }
        PersistentVolumeClaimValidation.spec(template.path("spec"), path + ".spec", errors);
    }

    static void mode(JsonNode value, String field, String path, FieldErrors errors) {
        long mode = value.path(field).asLong(0);
        if (mode < 0 || mode > HIGHEST_MODE) {
            errors.invalid(
                    path + "." + field,
                    mode,
                    "must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    private static void items(JsonNode items, String path, FieldErrors errors) {
        for (int i = 0; i < items.size(); i++) {
            String place = path + "[" + i + "]";
            required(items.get(i), "key", place, errors);
            required(items.get(i), "path", place, errors);
            target(items.get(i).path("path").asString(""), place + ".path", errors);
            mode(items.get(i), "mode", place, errors);
        }
    }

    private static void projected(JsonNode value, String path, FieldErrors errors) {
        mode(value, "defaultMode", path, errors);
        JsonNode sources = value.path("sources");
        var files = new HashSet<String>();
        for (int i = 0; i < sources.size(); i++) {
            String place = path + ".sources[" + i + "]";
            JsonNode token = sources.get(i).path("serviceAccountToken");
            if (token.isObject()) {
                token(token, place + ".serviceAccountToken", errors);
            }
            for (String named : List.of("configMap", "secret")) {
                JsonNode source = sources.get(i).path(named);
                if (source.isObject()) {
                    required(source, "name", place + "." + named, errors);
                    items(source.path("items"), place + "." + named + ".items", errors);
                    String name = source.path("name").asString("");
                    unique(source.path("items"), file -> name, files, path, errors);
                }
            }
            JsonNode own = sources.get(i).path("downwardAPI").path("items");
            own.forEach(file -> DownwardApiValidation.file(file, place + ".downwardAPI", errors));
            unique(own, file -> file.path("path").asString(""), files, path, errors);
        }
    }

    private static void unique(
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

    private static void token(JsonNode token, String path, FieldErrors errors) {
        long expiration = token.path("expirationSeconds").asLong(3600);
        if (expiration < 600) {
            errors.invalid(
                    path + ".expirationSeconds",
                    expiration,
                    "may not specify a duration less than 10 minutes");
        } else if (expiration > LONGEST_EXPIRATION) {
            errors.invalid(
                    path + ".expirationSeconds",
                    expiration,
                    "may not specify a duration larger than 2^32 seconds");
        }
        required(token, "path", path, errors);
        relative(token.path("path").asString(""), path + ".path", errors);
    }

    /** A path within a volume: relative, and never out of it. */
    static void relative(String path, String place, FieldErrors errors) {
        if (path.startsWith("/")) {
            errors.invalid(place, path, "must be a relative path");
        }
        if (climbs(path)) {
            errors.invalid(place, path, "must not contain '..'");
        }
    }

    /** A path of a file that is put into a volume, whose own files begin with two dots. */
    static void target(String path, String place, FieldErrors errors) {
        relative(path, place, errors);
        if (path.startsWith("..") && !path.startsWith("../")) {
            errors.invalid(place, path, "must not start with '..'");
        }
    }

    private static boolean climbs(String path) {
        return List.of(path.split("/")).contains("..");
    }
}
