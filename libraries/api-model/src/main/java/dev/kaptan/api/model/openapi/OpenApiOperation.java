package dev.kaptan.api.model.openapi;

import java.util.List;

/**
 * An OpenAPI operation: one HTTP method on one path.
 *
 * @param method the HTTP method in lowercase
 * @param id upstream's operationId, from which generated clients derive their method names
 * @param action {@code x-kubernetes-action}; empty for paths that serve no object
 * @param request the definition name of the request body, or empty if there is none
 * @param response the definition name of the response, or empty for plain text
 * @param typed whether the kind accepts strategic merge patches, which kubectl checks before it
 *     patches
 */
record OpenApiOperation(
        String method,
        String id,
        String action,
        String tag,
        String description,
        List<OpenApiParameter> parameters,
        String request,
        String response,
        GroupVersionKind kind,
        boolean typed) {

    OpenApiOperation {
        parameters = List.copyOf(parameters);
    }

    OpenApiOperation(
            String method,
            String id,
            String action,
            String tag,
            String description,
            List<OpenApiParameter> parameters,
            String request,
            String response,
            GroupVersionKind kind) {
        this(method, id, action, tag, description, parameters, request, response, kind, true);
    }

    /** The group, version and kind that an operation applies to. */
    record GroupVersionKind(String group, String version, String kind) {}

    boolean isPatch() {
        return action.equals("patch");
    }

    /** Returns the success status codes that upstream documents. */
    List<Integer> successCodes() {
        return switch (action) {
            case "post" -> List.of(200, 201, 202);
            case "put", "patch" -> List.of(200, 201);
            case "delete" -> List.of(200, 202);
            default -> List.of(200);
        };
    }
}
