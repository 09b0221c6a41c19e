package dev.kaptan.api.model.openapi;

import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.ANY;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.BOOLEAN;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.INTEGER;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.NUMBER;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.TEXT;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.each;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.map;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.message;
import static dev.kaptan.api.model.openapi.JsonToProtobufMapping.within;

import dev.kaptan.api.model.openapi.JsonToProtobufMapping.FieldEncoder;

import tools.jackson.databind.JsonNode;

/**
 * Encodes the OpenAPI v2 document as protobuf, the format that kubectl requests. The field numbers
 * come from the gnostic project's {@code OpenAPIv2.proto} and cover only the members that Kaptan
 * publishes.
 */
final class OpenApiV2ProtobufEncoder {

    private static final JsonToProtobufMapping SCHEMA = new JsonToProtobufMapping();
    private static final FieldEncoder SCHEMA_OR_FLAG =
            (out, field, value) ->
                    (value.isBoolean() ? within(2, BOOLEAN) : within(1, message(SCHEMA)))
                            .write(out, field, value);

    static {
        SCHEMA.member("$ref", 1, TEXT)
                .member("format", 2, TEXT)
                .member("title", 3, TEXT)
                .member("description", 4, TEXT)
                .member("default", 5, ANY)
                .member("multipleOf", 6, NUMBER)
                .member("maximum", 7, NUMBER)
                .member("exclusiveMaximum", 8, BOOLEAN)
                .member("minimum", 9, NUMBER)
                .member("exclusiveMinimum", 10, BOOLEAN)
                .member("maxLength", 11, INTEGER)
                .member("minLength", 12, INTEGER)
                .member("pattern", 13, TEXT)
                .member("maxItems", 14, INTEGER)
                .member("minItems", 15, INTEGER)
                .member("uniqueItems", 16, BOOLEAN)
                .member("maxProperties", 17, INTEGER)
                .member("minProperties", 18, INTEGER)
                .member("required", 19, each(TEXT))
                .member("enum", 20, each(ANY))
                .member("additionalProperties", 21, SCHEMA_OR_FLAG)
                .member("type", 22, within(1, each(TEXT)))
                .member("items", 23, within(1, message(SCHEMA)))
                .member("allOf", 24, each(message(SCHEMA)))
                .member("properties", 25, map(1, message(SCHEMA)))
                .member(
                        "externalDocs",
                        29,
                        message(
                                new JsonToProtobufMapping()
                                        .member("description", 1, TEXT)
                                        .member("url", 2, TEXT)))
                .member("example", 30, ANY)
                .extensions(31);
    }

    private static final JsonToProtobufMapping BODY =
            new JsonToProtobufMapping()
                    .member("description", 1, TEXT)
                    .member("name", 2, TEXT)
                    .member("in", 3, TEXT)
                    .member("required", 4, BOOLEAN)
                    .member("schema", 5, message(SCHEMA));

    private static final JsonToProtobufMapping QUERY =
            parameter().member("type", 6, TEXT).member("uniqueItems", 20, BOOLEAN);

    private static final JsonToProtobufMapping PATH =
            parameter().member("type", 5, TEXT).member("uniqueItems", 19, BOOLEAN);

    /**
     * Encodes an OpenAPI parameter, wrapped in the nested oneof messages that gnostic's schema
     * requires.
     */
    private static final FieldEncoder PARAMETER =
            (out, field, value) ->
                    within(1, parameterEncoder(value.path("in").stringValue()))
                            .write(out, field, value);

    private static final JsonToProtobufMapping RESPONSE =
            new JsonToProtobufMapping()
                    .member("description", 1, TEXT)
                    .member("schema", 2, within(1, message(SCHEMA)));

    private static final FieldEncoder SECURITY = each(map(1, within(1, each(TEXT))));

    private static final JsonToProtobufMapping OPERATION =
            new JsonToProtobufMapping()
                    .member("tags", 1, each(TEXT))
                    .member("description", 3, TEXT)
                    .member("operationId", 5, TEXT)
                    .member("produces", 6, each(TEXT))
                    .member("consumes", 7, each(TEXT))
                    .member("parameters", 8, each(PARAMETER))
                    .member("responses", 9, map(1, within(1, message(RESPONSE))))
                    .member("schemes", 10, each(TEXT))
                    .extensions(13);

    private static final JsonToProtobufMapping PATH_ITEM =
            new JsonToProtobufMapping()
                    .member("get", 2, message(OPERATION))
                    .member("put", 3, message(OPERATION))
                    .member("post", 4, message(OPERATION))
                    .member("delete", 5, message(OPERATION))
                    .member("options", 6, message(OPERATION))
                    .member("head", 7, message(OPERATION))
                    .member("patch", 8, message(OPERATION))
                    .member("parameters", 9, each(PARAMETER));

    private static final JsonToProtobufMapping API_KEY =
            new JsonToProtobufMapping()
                    .member("type", 1, TEXT)
                    .member("name", 2, TEXT)
                    .member("in", 3, TEXT)
                    .member("description", 4, TEXT);

    private static final JsonToProtobufMapping DOCUMENT =
            new JsonToProtobufMapping()
                    .member("swagger", 1, TEXT)
                    .member(
                            "info",
                            2,
                            message(
                                    new JsonToProtobufMapping()
                                            .member("title", 1, TEXT)
                                            .member("version", 2, TEXT)))
                    .member("paths", 8, map(2, message(PATH_ITEM)))
                    .member("definitions", 9, map(1, message(SCHEMA)))
                    .member("security", 12, SECURITY)
                    .member("securityDefinitions", 13, map(1, within(2, message(API_KEY))));

    private OpenApiV2ProtobufEncoder() {}

    static byte[] encode(JsonNode document) {
        return DOCUMENT.encode(document);
    }

    private static JsonToProtobufMapping parameter() {
        return new JsonToProtobufMapping()
                .member("required", 1, BOOLEAN)
                .member("in", 2, TEXT)
                .member("description", 3, TEXT)
                .member("name", 4, TEXT);
    }

    private static FieldEncoder parameterEncoder(String place) {
        return switch (place) {
            case "body" -> within(1, message(BODY));
            case "query" -> within(2, within(3, message(QUERY)));
            case "path" -> within(2, within(4, message(PATH)));
            default -> throw new IllegalArgumentException("a parameter in " + place);
        };
    }
}
