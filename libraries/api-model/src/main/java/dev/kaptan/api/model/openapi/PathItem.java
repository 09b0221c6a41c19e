package dev.kaptan.api.model.openapi;

import java.util.List;

/** A path, what its operations share, and its operations. */
record PathItem(String path, List<OpenApiParameter> parameters, List<OpenApiOperation> operations) {
    PathItem {
        parameters = List.copyOf(parameters);
        operations = List.copyOf(operations);
    }
}
