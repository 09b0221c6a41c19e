package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Validates object metadata as upstream does. */
public final class ObjectMetaValidation {

    /** The limit on the total size of all annotation keys and values. */
    private static final int MAX_ANNOTATION_BYTES = 256 * 1024;

    private static final int MAX_FIELD_MANAGER_LENGTH = 128;

    private ObjectMetaValidation() {}

    /** Validates the metadata of a new object whose name is already set. */
    public static void validateCreate(
            ObjectNode object,
            boolean namespaced,
            Function<String, List<String>> nameRule,
            FieldErrors errors) {
        JsonNode metadata = object.path("metadata");
        validateName(metadata, nameRule, errors);
        String namespace = metadata.path("namespace").asString("");
        if (!namespaced && !namespace.isEmpty()) {
            errors.forbidden("metadata.namespace", "not allowed on this type");
        } else if (namespaced && namespace.isEmpty()) {
            errors.required("metadata.namespace");
        } else if (namespaced) {
            errors.invalid("metadata.namespace", namespace, NameValidation.dnsLabel(namespace));
        }
        validateCommon(metadata, errors);
    }

    private static void validateName(
            JsonNode metadata, Function<String, List<String>> nameRule, FieldErrors errors) {
        validateGenerateName(metadata, nameRule, errors);
        String name = metadata.path("name").asString("");
        if (name.isEmpty()) {
            errors.required("metadata.name", "name or generateName is required");
        } else {
            errors.invalid("metadata.name", name, nameRule.apply(name));
        }
    }

    /** Validates {@code generateName}, if it is set, as the prefix of a name. */
    public static void validateGenerateName(
            JsonNode metadata, Function<String, List<String>> nameRule, FieldErrors errors) {
        String prefix = metadata.path("generateName").asString("");
        if (!prefix.isEmpty()) {
            errors.invalid(
                    "metadata.generateName", prefix, nameRule.apply(withoutTrailingDash(prefix)));
        }
    }

    /** Replaces two characters, as upstream does, so that a name of the maximum length fits. */
    private static String withoutTrailingDash(String prefix) {
        return prefix.length() > 1 && prefix.endsWith("-")
                ? prefix.substring(0, prefix.length() - 2) + "a"
                : prefix;
    }

    private static void validateCommon(JsonNode metadata, FieldErrors errors) {
        errors.addAll(validateLabels(metadata.path("labels"), "metadata.labels"));
        validateAnnotations(
                new Field(metadata.path("annotations"), "metadata.annotations", errors));
        errors.requireNonNegative("metadata.generation", metadata.path("generation").asLong(0));
        OwnerReferenceValidation.validate(metadata.path("ownerReferences"), errors);
        validateFinalizers(metadata.path("finalizers"), errors);
        int i = 0;
        for (JsonNode entry : metadata.path("managedFields")) {
            if (entry.path("manager").asString("").length() > MAX_FIELD_MANAGER_LENGTH) {
                errors.tooLong(
                        "metadata.managedFields[" + i + "].manager", MAX_FIELD_MANAGER_LENGTH);
            }
            i++;
        }
    }

    /** Validates the keys and values of a label map. */
    public static List<Cause> validateLabels(JsonNode labels, String path) {
        var errors = new FieldErrors();
        for (Map.Entry<String, JsonNode> label : labels.properties()) {
            errors.invalid(path, label.getKey(), NameValidation.qualifiedName(label.getKey()));
            String value = label.getValue().asString("");
            errors.invalid(path, value, NameValidation.labelValue(value));
        }
        return errors.causes();
    }

    /** Validates the keys and the total size of annotations. */
    public static void validateAnnotations(Field annotations) {
        for (String key : annotations.keys()) {
            annotations
                    .errors()
                    .invalid(
                            annotations.path(),
                            key,
                            NameValidation.qualifiedName(key.toLowerCase(Locale.ROOT)));
        }
        if (!annotationsFit(annotations.value())) {
            annotations.errors().tooLong(annotations.path(), MAX_ANNOTATION_BYTES);
        }
    }

    /** Validates the metadata of a template, which may have only labels and annotations. */
    public static void validateTemplate(Field metadata) {
        validateAnnotations(metadata.get("annotations"));
        metadata.errors()
                .addAll(
                        validateLabels(
                                metadata.get("labels").value(), metadata.get("labels").path()));
        metadata.keys().stream()
                .filter(name -> !name.equals("labels") && !name.equals("annotations"))
                .forEach(name -> metadata.get(name).forbidden("cannot be set"));
    }

    /** Returns whether the annotations are within the size limit. */
    public static boolean annotationsFit(JsonNode annotations) {
        long size = 0;
        for (Map.Entry<String, JsonNode> entry : annotations.properties()) {
            size += entry.getKey().length() + entry.getValue().asString("").length();
        }
        return size <= MAX_ANNOTATION_BYTES;
    }

    private static void validateFinalizers(JsonNode finalizers, FieldErrors errors) {
        for (JsonNode finalizer : finalizers) {
            String name = finalizer.asString("");
            errors.invalid("metadata.finalizers", name, NameValidation.qualifiedName(name));
        }
        if (Json.strings(finalizers).containsAll(List.of("orphan", "foregroundDeletion"))) {
            errors.invalidValue(
                    "metadata.finalizers",
                    finalizers,
                    "finalizer orphan and foregroundDeletion cannot be both set");
        }
    }

    /**
     * Rejects finalizer names that are neither standard nor domain-qualified. Custom resources get
     * only a warning instead.
     */
    public static void requireQualifiedFinalizers(ObjectNode object, FieldErrors errors) {
        new Field(object, "", errors)
                .get("metadata", "finalizers").items().stream()
                        .filter(name -> !name.text().contains("/"))
                        .forEach(name -> name.check(ObjectMetaValidation::qualifiedFinalizer));
    }

    /** Returns the errors of a finalizer name that must be standard or domain-qualified. */
    public static List<String> qualifiedFinalizer(String name) {
        if (name.contains("/")) {
            return NameValidation.qualifiedName(name);
        }
        return List.of("orphan", "foregroundDeletion", "kubernetes").contains(name)
                ? List.of()
                : List.of("name is neither a standard finalizer name nor is it fully qualified");
    }

    /** Validates the metadata of an updated object. */
    public static void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        JsonNode metadata = object.path("metadata");
        validateCommon(metadata, errors);
        String prefix = metadata.path("generateName").asString("");
        errors.invalid("metadata.generateName", prefix, NameValidation.pathSegment(prefix + "a"));
        for (String field :
                List.of(
                        "name",
                        "namespace",
                        "uid",
                        "creationTimestamp",
                        "deletionTimestamp",
                        "deletionGracePeriodSeconds")) {
            String before = Json.text(old, "metadata", field);
            String after = metadata.path(field).asString("");
            if (!before.equals(after) && !after.isEmpty()) {
                errors.immutable("metadata." + field, after);
            }
        }
        validateNoNewFinalizers(metadata, old.path("metadata"), errors);
    }

    private static void validateNoNewFinalizers(
            JsonNode metadata, JsonNode old, FieldErrors errors) {
        if (old.path("deletionTimestamp").isMissingNode()) {
            return;
        }
        List<String> before = Json.strings(old.path("finalizers"));
        List<String> added =
                Json.strings(metadata.path("finalizers")).stream()
                        .filter(name -> !before.contains(name))
                        .toList();
        if (!added.isEmpty()) {
            errors.forbidden(
                    "metadata.finalizers",
                    "no new finalizers can be added if the object is being deleted, found new finalizers []string{%s}"
                            .formatted(
                                    String.join(
                                            ", ",
                                            added.stream()
                                                    .map(name -> "\"" + name + "\"")
                                                    .toList())));
        }
    }
}
