package dev.kaptan.api.engine.custom;

import dev.kaptan.api.engine.webhook.WebhookFailure;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.MetadataRules;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** What a conversion webhook made of an object, with the metadata that it may not change. */
final class ConvertedObject {

    private ConvertedObject() {}

    /**
     * @param original not to be changed
     * @throws WebhookFailure where it is another object, or none of the wanted version
     */
    static ObjectNode checked(ObjectNode original, JsonNode answer, String apiVersion) {
        if (!(answer instanceof ObjectNode converted)) {
            throw new WebhookFailure("invalid type, expected an object");
        }
        String version = converted.path("apiVersion").asString("");
        if (!version.equals(apiVersion)) {
            throw new WebhookFailure(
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
        if (!(converted.get("metadata") instanceof ObjectNode answered)) {
            throw new WebhookFailure("missing metadata in converted object");
        }
        ObjectNode metadata = Json.ensureObject(original.deepCopy(), "metadata");
        for (String field : List.of("labels", "annotations")) {
            metadata.remove(field);
            if (answered.get(field) instanceof ObjectNode texts) {
                requireTexts(field, texts);
                metadata.set(field, texts);
            }
        }
        converted.set("metadata", metadata);
        return converted;
    }

    private static void requireSame(String field, JsonNode expected, JsonNode found) {
        if (!expected.asString("").equals(found.asString(""))) {
            throw new WebhookFailure(
                    "must have the same %s: %s != %s"
                            .formatted(field, expected.asString(""), found.asString("")));
        }
    }

    private static void requireTexts(String field, ObjectNode texts) {
        for (Map.Entry<String, JsonNode> entry : texts.properties()) {
            if (!entry.getValue().isString()) {
                throw new WebhookFailure(
                        "metadata.%s[%s] must be a string in converted object"
                                .formatted(field, entry.getKey()));
            }
        }
        var wrong =
                field.equals("labels")
                        ? MetadataRules.labels(texts, "metadata.labels")
                        : List.<dev.kaptan.api.model.status.Status.Cause>of();
        if (!wrong.isEmpty()) {
            throw new WebhookFailure(wrong.getFirst().field() + ": " + wrong.getFirst().message());
        }
    }
}
