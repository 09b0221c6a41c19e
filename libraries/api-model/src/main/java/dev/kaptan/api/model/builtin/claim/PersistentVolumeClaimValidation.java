package dev.kaptan.api.model.builtin.claim;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * Validates PersistentVolumeClaims and the fields that they share with PersistentVolumes, as
 * upstream does.
 */
public final class PersistentVolumeClaimValidation {
    /** The deprecated annotation that names the storage class. */
    public static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private static final List<String> ACCESS_MODES =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");

    private PersistentVolumeClaimValidation() {}

    /** Validates a PersistentVolumeClaim's spec, which is at the given field path. */
    public static void validateSpec(JsonNode spec, String path, FieldErrors errors) {
        validateAccessModes(spec.path("accessModes"), path + ".accessModes", errors);
        validateSize(
                Json.at(spec, "resources", "requests", "storage"),
                path + ".resources[storage]",
                errors);
        validateDataSources(new Field(spec, path, errors));
    }

    public static void validateAccessModes(JsonNode modes, String path, FieldErrors errors) {
        if (modes.isEmpty()) {
            errors.required(path, "at least 1 access mode is required");
            return;
        }
        boolean alone = false;
        for (JsonNode mode : modes) {
            String name = mode.asString("");
            if (!ACCESS_MODES.contains(name)) {
                errors.notSupported(path, name, ACCESS_MODES);
            }
            alone |= name.equals("ReadWriteOncePod");
        }
        if (alone && modes.size() > 1) {
            errors.forbidden(path, "may not use ReadWriteOncePod with other access modes");
        }
    }

    /** Requires the size to be set and greater than zero. */
    public static void validateSize(JsonNode size, String path, FieldErrors errors) {
        if (size.isMissingNode()) {
            errors.required(path);
        } else if (Quantity.parse(size.asString("")).signum() <= 0) {
            errors.invalid(path, size.asString(""), "must be greater than zero");
        }
    }

    /** Returns the warnings for a claim's spec. */
    public static List<String> warnings(Field spec) {
        return Stream.of("requests", "limits")
                .flatMap(list ->
                        ResourceNames.fractionalBytes(spec.get("resources", list), "storage"))
                .toList();
    }

    /**
     * Returns the warning for a claim or volume that names its class in the deprecated annotation.
     */
    public static List<String> annotationWarnings(Field object) {
        Field annotation = object.get("metadata", "annotations").key(CLASS_ANNOTATION);
        return annotation.isSet()
                ? List.of(
                        annotation.warning(
                                "deprecated since v1.8; use \"storageClassName\" attribute"
                                        + " instead"))
                : List.of();
    }

    private static void validateDataSources(Field spec) {
        Field source = spec.get("dataSource");
        Field reference = spec.get("dataSourceRef");
        if (source.isSet()
                && reference.isSet()
                && reference.get("namespace").isEmpty()
                && Stream.of("apiGroup", "kind", "name")
                        .anyMatch(part -> source.get(part).differsFrom(reference.get(part)))) {
            spec.errors().invalidValue(spec.path(), "{}", "must match dataSourceRef");
        }
        for (Field each : List.of(source, reference)) {
            each.get("kind")
                    .reportedAt(each.path())
                    .invalidIf(
                            each.isSet()
                                    && each.get("apiGroup").isEmpty()
                                    && !each.get("kind").is("PersistentVolumeClaim"),
                            "must be 'PersistentVolumeClaim' when referencing the default"
                                    + " apiGroup");
        }
    }
}
