package dev.kaptan.api.model.openapi;

import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the {@code x-kubernetes-*} extensions that clients use to find the OpenAPI operations of a
 * kind.
 */
final class OperationVendorExtensions {

    private OperationVendorExtensions() {}

    static void add(ObjectNode json, OpenApiOperation operation) {
        if (operation.action().isEmpty()) {
            return;
        }
        json.put("x-kubernetes-action", operation.action());
        json.putObject("x-kubernetes-group-version-kind")
                .put("group", operation.kind().group())
                .put("kind", operation.kind().kind())
                .put("version", operation.kind().version());
    }
}
