package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Validates object metadata as upstream does. */
public final class ObjectMetaValidation {

    /** The limit on the total size of all annotation keys and values. */
    private static final int MAX_ANNOTATION_BYTES = 256 * 1024;

    private static final int MAX_FIELD_MANAGER_LENGTH = 128;

    private ObjectMetaValidation() {}

    /** Validates the metadata of a new object whose name is already set. */
    public static void validateCreate(
            Field object, boolean namespaced, Function<String, List<String>> nameRule) {
        Field metadata = object.get("metadata");
        validateGenerateName(metadata.get("generateName"), nameRule);
        metadata.get("name").checkRequired(nameRule, "name or generateName is required");
        Field namespace = metadata.get("namespace");
        if (namespaced) {
            namespace.checkRequired(NameValidation::dnsLabel);
        } else {
            namespace.forbiddenIf(!namespace.isEmpty(), "not allowed on this type");
        }
        validateCommon(metadata);
    }

    /** Validates {@code generateName}, if it is set, as the prefix of a name. */
    public static void validateGenerateName(Field prefix, Function<String, List<String>> nameRule) {
        prefix.checkIfNotEmpty(text -> nameRule.apply(withoutTrailingDash(text)));
    }

    /** Replaces two characters, as upstream does, so that a name of the maximum length fits. */
    private static String withoutTrailingDash(String prefix) {
        return prefix.length() > 1 && prefix.endsWith("-")
                ? prefix.substring(0, prefix.length() - 2) + "a"
                : prefix;
    }

    private static void validateCommon(Field metadata) {
        validateLabels(metadata.get("labels"));
        validateAnnotations(metadata.get("annotations"));
        metadata.get("generation").requireNonNegative();
        OwnerReferenceValidation.validate(metadata.get("ownerReferences"));
        validateFinalizers(metadata.get("finalizers"));
        for (Field entry : metadata.get("managedFields").items()) {
            if (entry.get("manager").text().length() > MAX_FIELD_MANAGER_LENGTH) {
                entry.get("manager").tooLong(MAX_FIELD_MANAGER_LENGTH);
            }
        }
    }

    /** Validates the keys and values of a label map. */
    public static void validateLabels(Field labels) {
        for (Map.Entry<String, JsonNode> label : labels.value().properties()) {
            labels.check(label.getKey(), NameValidation::qualifiedName);
            labels.check(label.getValue().asString(""), NameValidation::labelValue);
        }
    }

    /** Validates the keys and the total size of annotations. */
    public static void validateAnnotations(Field annotations) {
        for (String key : annotations.keys()) {
            annotations.check(
                    key, text -> NameValidation.qualifiedName(text.toLowerCase(Locale.ROOT)));
        }
        if (!annotationsFit(annotations.value())) {
            annotations.tooLong(MAX_ANNOTATION_BYTES);
        }
    }

    /** Validates the metadata of a template, which may have only labels and annotations. */
    public static void validateTemplate(Field metadata) {
        validateAnnotations(metadata.get("annotations"));
        validateLabels(metadata.get("labels"));
        metadata.keys().stream()
                .filter(name -> !name.equals("labels") && !name.equals("annotations"))
                .forEach(name ->
                        metadata.get(name.equals("uid") ? "uID" : name).forbidden("cannot be set"));
    }

    /** Returns whether the annotations are within the size limit. */
    public static boolean annotationsFit(JsonNode annotations) {
        long size = 0;
        for (Map.Entry<String, JsonNode> entry : annotations.properties()) {
            size += entry.getKey().length() + entry.getValue().asString("").length();
        }
        return size <= MAX_ANNOTATION_BYTES;
    }

    private static void validateFinalizers(Field finalizers) {
        List<String> names = finalizers.texts();
        names.forEach(name -> finalizers.check(name, NameValidation::qualifiedName));
        finalizers.invalidIf(
                names.contains("orphan") && names.contains("foregroundDeletion"),
                "finalizer orphan and foregroundDeletion cannot be both set");
    }

    /**
     * Rejects finalizer names that are neither standard nor domain-qualified. Custom resources get
     * only a warning instead.
     */
    public static void requireQualifiedFinalizers(Field object) {
        for (Field name : object.get("metadata", "finalizers").items()) {
            if (!name.text().contains("/")) {
                name.check(ObjectMetaValidation::qualifiedFinalizer);
            }
        }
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
    public static void validateUpdate(Field object, Field old) {
        Field metadata = object.get("metadata");
        validateCommon(metadata);
        metadata.get("generateName").check(prefix -> NameValidation.pathSegment(prefix + "a"));
        for (String name :
                List.of(
                        "name",
                        "namespace",
                        "uid",
                        "creationTimestamp",
                        "deletionTimestamp",
                        "deletionGracePeriodSeconds")) {
            Field field = metadata.get(name);
            if (!field.isEmpty() && field.differsFrom(old.get("metadata", name))) {
                field.invalid("field is immutable");
            }
        }
        if (old.get("metadata").has("deletionTimestamp")) {
            validateNoNewFinalizers(
                    metadata.get("finalizers"), old.get("metadata", "finalizers").texts());
        }
    }

    private static void validateNoNewFinalizers(Field finalizers, List<String> before) {
        String added =
                finalizers.texts().stream()
                        .filter(name -> !before.contains(name))
                        .map(name -> "\"" + name + "\"")
                        .collect(Collectors.joining(", "));
        finalizers.forbiddenIf(
                !added.isEmpty(),
                "no new finalizers can be added if the object is being deleted, found new finalizers []string{%s}"
                        .formatted(added));
    }
}
