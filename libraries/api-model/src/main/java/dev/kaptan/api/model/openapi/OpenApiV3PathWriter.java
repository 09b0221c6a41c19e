package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Writes operations in OpenAPI 3.0. */
final class OpenApiV3PathWriter {

    private static final List<String> PRODUCED = List.of("application/json", "application/yaml");

    private OpenApiV3PathWriter() {}

    static void write(ObjectNode paths, PathItem item) {
        ObjectNode json = paths.putObject(item.path());
        for (OpenApiOperation operation : item.operations()) {
            json.set(operation.method(), operation(operation));
        }
        addParameters(json, item.parameters());
    }

    private static ObjectNode operation(OpenApiOperation operation) {
        ObjectNode json =
                Json.object()
                        .put("description", operation.description())
                        .put("operationId", operation.id());
        json.putArray("tags").add(operation.tag());
        addParameters(json, operation.parameters());
        if (!operation.request().isEmpty()) {
            ObjectNode body = json.putObject("requestBody");
            body.put("required", !operation.method().equals("delete"));
            ObjectNode content = body.putObject("content");
            OpenApiMediaTypes.consumed(operation)
                    .forEach(type -> setReference(content.putObject(type), operation.request()));
        }
        ObjectNode responses = json.putObject("responses");
        operation
                .successCodes()
                .forEach(code -> responses.set(code.toString(), response(operation, code)));
        responses.putObject("401").put("description", "Unauthorized");
        OperationVendorExtensions.add(json, operation);
        return json;
    }

    private static ObjectNode response(OpenApiOperation operation, int code) {
        ObjectNode json = Json.object().put("description", OpenApiMediaTypes.reasonPhrase(code));
        ObjectNode content = json.putObject("content");
        if (operation.response().isEmpty()) {
            content.putObject("text/plain").putObject("schema").put("type", "string");
        } else {
            PRODUCED.forEach(type -> setReference(content.putObject(type), operation.response()));
        }
        return json;
    }

    private static void setReference(ObjectNode media, String definition) {
        media.putObject("schema").put("$ref", OpenApiV3SchemaConverter.REF + definition);
    }

    private static void addParameters(ObjectNode json, List<OpenApiParameter> parameters) {
        parameters.forEach(each -> json.withArrayProperty("parameters").add(parameter(each)));
    }

    private static ObjectNode parameter(OpenApiParameter parameter) {
        ObjectNode json =
                Json.object()
                        .put("name", parameter.name())
                        .put("in", parameter.in())
                        .put("description", parameter.description());
        if (parameter.in().equals("path")) {
            json.put("required", true);
        }
        json.putObject("schema").put("type", parameter.type()).put("uniqueItems", true);
        return json;
    }
}
