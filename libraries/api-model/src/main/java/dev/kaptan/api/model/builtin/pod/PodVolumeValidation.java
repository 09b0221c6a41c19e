package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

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
    static Map<String, JsonNode> validate(Field volumes) {
        var byName = new HashMap<String, JsonNode>();
        Set<String> names = new HashSet<>();
        for (Field volume : volumes.items()) {
            volume.get("name").requireNewName(NameValidation::dnsLabel, names);
            validateSource(volume);
            byName.put(volume.get("name").text(), volume.value());
        }
        return byName;
    }

    private static void validateSource(Field volume) {
        List<String> types = volume.keys().stream().filter(key -> !key.equals("name")).toList();
        if (types.isEmpty()) {
            volume.required("must specify a volume type");
            return;
        }
        for (String extra : types.subList(1, types.size())) {
            volume.get(extra).forbidden("may not specify more than 1 volume type");
        }
        String type = types.getFirst();
        Field source = volume.get(type);
        switch (type) {
            case "configMap" -> validateReference(source, "name");
            case "secret" -> validateReference(source, "secretName");
            case "persistentVolumeClaim" -> source.get("claimName").require();
            case "projected" -> validateProjected(source);
            case "downwardAPI" -> {
                validateMode(source.get("defaultMode"));
                validateDownwardFiles(source);
            }
            case "gcePersistentDisk" ->
                    VolumeSourceValidation.validate(
                            type, source.reportedAt(volume.get("persistentDisk")), false);
            case "image" -> {
                source.get("reference").require();
                source.get("pullPolicy").checkOneOf("Always", "IfNotPresent", "Never");
            }
            case "ephemeral" -> validateEphemeral(source.get("volumeClaimTemplate"));
            case "emptyDir" ->
                    source.get("sizeLimit")
                            .forbiddenIf(
                                    source.get("sizeLimit").text().startsWith("-"),
                                    "SizeLimit field must be a valid resource quantity");
            default -> VolumeSourceValidation.validate(type, source, false);
        }
    }

    private static void validateDownwardFiles(Field source) {
        for (Field file : source.get("items").items()) {
            DownwardApiValidation.validateFile(file.reportedAt(source));
        }
    }

    private static void validateReference(Field source, String name) {
        source.get(name).require();
        validateMode(source.get("defaultMode"));
        validateItems(source.get("items"));
    }

    private static void validateEphemeral(Field template) {
        if (template.isSet()) {
            ObjectMetaValidation.validateTemplate(template.get("metadata"));
            PersistentVolumeClaimValidation.validateSpec(template.get("spec"));
        } else {
            template.required("");
        }
    }

    static void validateMode(Field mode) {
        mode.requireBetween(
                0, MAX_MODE, "must be a number between 0 and 0777 (octal), both inclusive");
    }

    private static void validateItems(Field items) {
        for (Field item : items.items()) {
            item.get("key").require();
            item.get("path").require();
            validateTargetPath(item.get("path"));
            validateMode(item.get("mode"));
        }
    }

    private static void validateProjected(Field volume) {
        validateMode(volume.get("defaultMode"));
        var files = new HashSet<String>();
        for (Field source : volume.get("sources").items()) {
            Field token = source.get("serviceAccountToken");
            if (token.isSet()) {
                validateTokenExpiration(token.get("expirationSeconds"));
                token.get("path")
                        .reportedAt(volume.get("path"))
                        .checkRequired(PathValidation::descending);
            }
            source.forbiddenIf(
                    source.size() > 1, "may not specify more than 1 volume type per source");
            for (Field named : List.of(source.get("configMap"), source.get("secret"))) {
                if (named.isSet()) {
                    named.get("name").require();
                    validateItems(named.get("items"));
                    validateUniquePaths(named, file -> named.get("name").text(), files, volume);
                }
            }
            validateDownwardFiles(source.get("downwardAPI"));
            validateUniquePaths(source.get("downwardAPI"), file -> file, files, volume);
            new CertificateProjectionValidation(volume, files).validate(source);
        }
    }

    private static void validateUniquePaths(
            Field source, Function<String, String> shown, Set<String> files, Field volume) {
        for (Field item : source.get("items").items()) {
            String file = item.get("path").text();
            if (!file.isEmpty() && !files.add(file)) {
                volume.invalid(shown.apply(file), "conflicting duplicate paths");
            }
        }
    }

    private static void validateTokenExpiration(Field seconds) {
        seconds.invalidIf(
                seconds.isSet() && seconds.number() < 600,
                "may not specify a duration less than 10 minutes");
        seconds.invalidIf(
                seconds.number() > MAX_EXPIRATION_SECONDS,
                "may not specify a duration larger than 2^32 seconds");
    }

    /**
     * Validates the path of a file written into a volume. Names that start with two dots are
     * reserved for the volume's own files.
     */
    static void validateTargetPath(Field path) {
        path.check(PathValidation::descending);
        path.invalidIf(
                path.text().startsWith("..") && !path.text().startsWith("../"),
                "must not start with '..'");
    }
}
