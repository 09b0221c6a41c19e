package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/**
 * Validates an object returned by a conversion webhook and restores the metadata that the webhook
 * may not change.
 */
final class ConvertedObjectValidator {

    private ConvertedObjectValidator() {}

    /**
     * Returns the converted object with the original's protected metadata restored.
     *
     * @param original must not be modified
     * @throws WebhookCallException if the result is a different object or has the wrong version
     */
    static ObjectNode validate(ObjectNode original, JsonNode response, String apiVersion) {
        if (!(response instanceof ObjectNode converted)) {
            throw new WebhookCallException("invalid type, expected an object");
        }
        String version = converted.path("apiVersion").asString("");
        if (!version.equals(apiVersion)) {
            throw new WebhookCallException(
                    "invalid groupVersion (expected %s, received %s)"
                            .formatted(apiVersion, version));
        }
        requireSame("kind", original.path("kind"), converted.path("kind"));
        for (String field : List.of("name", "namespace", "uid")) {
            requireSame(
                    field.equals("uid") ? "UID" : field,
                    Json.at(original, "metadata", field),
                    Json.at(converted, "metadata", field));
        }
        if (!(converted.get("metadata") instanceof ObjectNode returnedMetadata)) {
            throw new WebhookCallException("missing metadata in converted object");
        }
        ObjectNode metadata = Json.ensureObject(original.deepCopy(), "metadata");
        for (String field : List.of("labels", "annotations")) {
            metadata.remove(field);
            if (returnedMetadata.get(field) instanceof ObjectNode texts) {
                requireStringValues(field, texts);
                metadata.set(field, texts);
            }
        }
        converted.set("metadata", metadata);
        return converted;
    }

    private static void requireSame(String field, JsonNode expected, JsonNode found) {
        if (!expected.asString("").equals(found.asString(""))) {
            throw new WebhookCallException(
                    "must have the same %s: %s != %s"
                            .formatted(field, expected.asString(""), found.asString("")));
        }
    }

    private static void requireStringValues(String field, ObjectNode texts) {
        for (Map.Entry<String, JsonNode> entry : texts.properties()) {
            if (!entry.getValue().isString()) {
                throw new WebhookCallException(
                        "metadata.%s[%s] must be a string in converted object"
                                .formatted(field, entry.getKey()));
            }
        }
        Field labels = Field.of(texts, "metadata.labels");
        if (field.equals("labels")) {
            ObjectMetaValidation.validateLabels(labels);
        }
        var wrong = labels.causes();
        if (!wrong.isEmpty()) {
            throw new WebhookCallException(
                    wrong.getFirst().field() + ": " + wrong.getFirst().message());
        }
    }
}
