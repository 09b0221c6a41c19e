package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Operations on status, metadata and generation that the kind strategies share. */
public final class KindStrategySupport {

    private KindStrategySupport() {}

    /** Sets the object's status to an empty object, discarding any status that the client sent. */
    public static void resetStatus(ObjectNode object) {
        object.putObject("status");
    }

    /** Restores a field to its old value. */
    public static void restoreField(ObjectNode object, ObjectNode old, String field) {
        JsonNode value = old.get(field);
        if (value == null) {
            object.remove(field);
        } else {
            object.set(field, value.deepCopy());
        }
    }

    /** Restores a metadata field to its old value. */
    public static void restoreMetadataField(ObjectNode object, ObjectNode old, String field) {
        ObjectNode before = Json.objectAt(old, "metadata");
        if (before != null || object.has("metadata")) {
            restoreField(
                    Json.ensureObject(object, "metadata"),
                    before == null ? Json.object() : before,
                    field);
        }
    }

    public static void initGeneration(ObjectNode object) {
        setGeneration(object, 1);
    }

    /** Increments the generation if a field other than the metadata and status changed. */
    public static void bumpGenerationIfChanged(ObjectNode object, ObjectNode old) {
        long before = Json.at(old, "metadata", "generation").asLong(0);
        setGeneration(
                object,
                SemanticEquality.isEqual(desiredState(object), desiredState(old))
                        ? before
                        : before + 1);
    }

    private static ObjectNode desiredState(ObjectNode object) {
        ObjectNode copy = Json.object();
        copy.setAll(object);
        return copy.without(java.util.List.of("metadata", "status", "apiVersion", "kind"));
    }

    private static void setGeneration(ObjectNode object, long generation) {
        if (generation > 0) {
            Json.ensureObject(object, "metadata").set("generation", Json.number(generation));
        }
    }

    /** Restores all metadata that a client could otherwise change through a subresource. */
    public static void restoreMetadata(ObjectNode object, ObjectNode old) {
        List.of("labels", "annotations", "finalizers", "ownerReferences")
                .forEach(field -> restoreMetadataField(object, old, field));
    }

    /**
     * Increments the generation if a metadata field has changed and {@link
     * #bumpGenerationIfChanged} has not.
     */
    public static void bumpGenerationOnChangeOf(
            String metadataField, ObjectNode object, ObjectNode old) {
        if (!SemanticEquality.isEqual(
                Json.at(object, "metadata", metadataField),
                Json.at(old, "metadata", metadataField))) {
            setGeneration(object, Json.at(old, "metadata", "generation").asLong(0) + 1);
        }
    }
}
