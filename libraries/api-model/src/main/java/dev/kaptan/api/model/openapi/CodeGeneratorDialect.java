package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Rewrites the parts of an OpenAPI v3 document from which openapi-generator makes a client that
 * does not compile, cannot read an object, or changes it on the way back (ADR 45).
 */
final class CodeGeneratorDialect {

    static final String SECURITY_SCHEMES =
            "{\"BearerToken\":{\"scheme\":\"bearer\",\"type\":\"http\"}}";

    private static final String JSON = "application/json";
    private static final String MERGE_PATCH = "application/merge-patch+json";

    private CodeGeneratorDialect() {}

    /** Converts a Swagger 2.0 definition. */
    static ObjectNode schema(String name, ObjectNode definition) {
        ObjectNode schema = OpenApiV3SchemaConverter.convert(SchemaDefaults.pruned(definition));
        if (Json.text(schema, "format").equals("int-or-string")) {
            // From oneOf, the templates for Spring make an empty class.
            schema.remove(List.of("type", "format"));
        } else if (name.equals(OpenApiPathBuilder.META + "MicroTime")) {
            // The server requires six digits of a second, and a date's formatter omits zeros.
            schema.remove("format");
        }
        return schema;
    }

    /** Changes the operations of a path that {@link OpenApiV3PathWriter} has written. */
    static void adapt(JsonNode path, PathItem item) {
        // The generator warns about each of these, because no parameter is an array.
        path.findParents("uniqueItems")
                .forEach(schema -> ((ObjectNode) schema).remove("uniqueItems"));
        for (OpenApiOperation operation : item.operations()) {
            JsonNode json = path.path(operation.method());
            if (json.at("/requestBody/content") instanceof ObjectNode content) {
                // A client sends the first type.
                JsonNode body = content.values().iterator().next();
                ObjectNode others = content.deepCopy().without("*/*");
                content.removeAll().set(operation.isPatch() ? MERGE_PATCH : JSON, body);
                content.setAll(others);
            }
            if (operation.method().equals("delete")
                    && operation.response().equals(OpenApiPathBuilder.META + "Status")) {
                // The response is the object while it has finalizers, and a list for a collection.
                json.path("responses")
                        .findParents("schema")
                        .forEach(media ->
                                ((ObjectNode) media).putObject("schema").put("type", "object"));
            }
        }
    }
}
