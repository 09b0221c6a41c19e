package dev.kaptan.api.model.openapi;

import java.util.List;

/** An OpenAPI path with its shared parameters and its operations. */
record PathItem(String path, List<OpenApiParameter> parameters, List<OpenApiOperation> operations) {
    PathItem {
        parameters = List.copyOf(parameters);
        operations = List.copyOf(operations);
    }
}
