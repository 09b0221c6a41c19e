package dev.kaptan.api.model.builtin.claim;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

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

    /** Validates a PersistentVolumeClaim's spec. */
    public static void validateSpec(Field spec) {
        validateAccessModes(spec.get("accessModes"), "at least 1 access mode is required");
        validateSize(
                spec.get("resources", "requests", "storage")
                        .reportedAt(spec.get("resources").key("storage")));
        validateDataSources(spec);
    }

    public static void validateAccessModes(Field modes, String missing) {
        modes.require(missing);
        modes.items().forEach(mode -> mode.reportedAt(modes).requireOneOf(ACCESS_MODES));
        modes.forbiddenIf(
                modes.size() > 1 && modes.texts().contains("ReadWriteOncePod"),
                "may not use ReadWriteOncePod with other access modes");
    }

    /** Requires the size to be set and greater than zero. */
    public static void validateSize(Field size) {
        size.requiredIf(!size.isSet(), "");
        size.invalidIf(size.isSet() && size.quantity().signum() <= 0, "must be greater than zero");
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
            spec.invalidValue("{}", "must match dataSourceRef");
        }
        for (Field each : List.of(source, reference)) {
            each.get("kind")
                    .reportedAt(each)
                    .invalidIf(
                            each.isSet()
                                    && each.get("apiGroup").isEmpty()
                                    && !each.get("kind").is("PersistentVolumeClaim"),
                            "must be 'PersistentVolumeClaim' when referencing the default"
                                    + " apiGroup");
        }
    }
}
