package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.SchemaReader;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives the schema by which server-side apply reads a custom resource. As upstream, it accepts
 * some fields that are pruned afterwards: those of an object without properties, and those anywhere
 * below {@code x-kubernetes-preserve-unknown-fields}.
 */
final class ApplySchema {

    private static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";

    private ApplySchema() {}

    static Schema of(CrdOpenApiSchemas definitions) {
        ObjectNode definition = definitions.object();
        ObjectNode resourceFields =
                Json.object()
                        .setAll((ObjectNode) definition.get("properties"))
                        .retain("apiVersion", "kind", "metadata");
        adapt(definition, false, resourceFields);
        return new SchemaReader(OpenApiDefinitions::schema).read(definition);
    }

    private static void adapt(JsonNode node, boolean inherited, ObjectNode resourceFields) {
        if (!(node instanceof ObjectNode schema) || schema.has("$ref")) {
            return;
        }
        boolean preserves = inherited || schema.path(PRESERVE).asBoolean(false);
        if (schema.path("x-kubernetes-embedded-resource").asBoolean(false)) {
            Json.ensureObject(schema, "properties").setAll(resourceFields);
        }
        boolean isStruct =
                Json.text(schema, "type").equals("object") && !schema.has("additionalProperties");
        if (isStruct && (preserves || schema.path("properties").isEmpty())) {
            schema.put(PRESERVE, true);
        }
        schema.path("properties").forEach(property -> adapt(property, preserves, resourceFields));
        adapt(schema.path("items"), preserves, resourceFields);
        adapt(schema.path("additionalProperties"), preserves, resourceFields);
    }
}
