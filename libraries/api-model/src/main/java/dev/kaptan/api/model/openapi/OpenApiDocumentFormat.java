package dev.kaptan.api.model.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Encodes the header, paths and definitions of an OpenAPI document as byte fragments that can be
 * concatenated.
 */
enum OpenApiDocumentFormat {
    V2_JSON,
    /**
     * OpenAPI v2 in protobuf. Each fragment is a separate {@code openapi.v2.Document} message,
     * because protobuf parses concatenated messages as one merged message.
     */
    V2_PROTOBUF,
    V3_JSON,
    /** OpenAPI v3 in the {@link CodeGeneratorDialect}. */
    V3_FOR_GENERATORS;

    private static final String SCHEMES =
            """
            {"BearerToken":{"description":"Bearer Token authentication","in":"header",\
            "name":"authorization","type":"apiKey"}}\
            """;
    private static final String SECURITY = "\"security\":[{\"BearerToken\":[]}]}";
    private static final String V2_END = "\"securityDefinitions\":" + SCHEMES + "," + SECURITY;

    private boolean isV3() {
        return this == V3_JSON || this == V3_FOR_GENERATORS;
    }

    /** Returns the bytes before the first path. */
    byte[] start(String gitVersion) {
        ObjectNode header =
                isV3()
                        ? Json.object().put("openapi", "3.0.0")
                        : Json.object().put("swagger", "2.0");
        header.putObject("info").put("title", "Kubernetes").put("version", gitVersion);
        return this == V2_PROTOBUF
                ? OpenApiV2ProtobufEncoder.encode(header)
                : utf8("{" + new String(members(header), UTF_8) + ",\"paths\":{");
    }

    /** Returns the separator between two fragments of paths or of definitions. */
    byte[] separator() {
        return utf8(this == V2_PROTOBUF ? "" : ",");
    }

    byte[] paths(List<PathItem> items) {
        ObjectNode paths = Json.object();
        for (PathItem item : items) {
            if (isV3()) {
                OpenApiV3PathWriter.write(paths, item);
            } else {
                OpenApiV2PathWriter.write(paths, item);
            }
            if (this == V3_FOR_GENERATORS) {
                CodeGeneratorDialect.adapt(paths.path(item.path()), item);
            }
        }
        return section("paths", paths);
    }

    /** Returns the bytes between the last path and the first definition. */
    byte[] middle() {
        return utf8(
                switch (this) {
                    case V2_JSON -> "},\"definitions\":{";
                    case V2_PROTOBUF -> "";
                    case V3_JSON, V3_FOR_GENERATORS -> "},\"components\":{\"schemas\":{";
                });
    }

    /** Encodes Swagger 2.0 definitions, keyed by name, as a fragment in this format. */
    byte[] definitions(Map<String, ObjectNode> definitions) {
        ObjectNode all = Json.object();
        definitions.forEach((name, each) -> all.set(name, schema(name, each)));
        return section("definitions", all);
    }

    private ObjectNode schema(String name, ObjectNode definition) {
        return switch (this) {
            case V2_JSON, V2_PROTOBUF -> SchemaDefaults.pruned(definition);
            case V3_JSON -> OpenApiV3SchemaConverter.of(name, definition);
            case V3_FOR_GENERATORS -> CodeGeneratorDialect.schema(name, definition);
        };
    }

    /** Reduces a CRD schema to what this format can express. */
    ObjectNode custom(ObjectNode schema) {
        return this == V3_JSON ? schema : CrdSchemaV2Converter.convert(schema);
    }

    /** Returns the bytes after the last definition. */
    byte[] end() {
        return switch (this) {
            case V2_JSON -> utf8("}," + V2_END);
            case V2_PROTOBUF -> OpenApiV2ProtobufEncoder.encode(Json.parse("{" + V2_END));
            case V3_JSON -> v3End(SCHEMES);
            case V3_FOR_GENERATORS -> v3End(CodeGeneratorDialect.SECURITY_SCHEMES);
        };
    }

    private static byte[] v3End(String schemes) {
        return utf8("},\"securitySchemes\":" + schemes + "}," + SECURITY);
    }

    private byte[] section(String name, ObjectNode content) {
        return this == V2_PROTOBUF
                ? OpenApiV2ProtobufEncoder.encode(Json.object().set(name, content))
                : members(content);
    }

    /** Returns an object's JSON without the enclosing braces. */
    private static byte[] members(ObjectNode object) {
        byte[] json = Json.bytes(object);
        return Arrays.copyOfRange(json, 1, json.length - 1);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }
}
