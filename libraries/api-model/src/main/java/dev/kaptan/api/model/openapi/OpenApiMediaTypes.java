package dev.kaptan.api.model.openapi;

import java.util.List;

/** Media types and status texts of the documents. */
final class OpenApiMediaTypes {

    private static final List<String> PATCHES =
            List.of(
                    "application/json-patch+json",
                    "application/merge-patch+json",
                    "application/strategic-merge-patch+json",
                    "application/apply-patch+yaml");

    private OpenApiMediaTypes() {}

    static List<String> consumed(OpenApiOperation operation) {
        if (!operation.patches()) {
            return List.of("*/*");
        }
        return operation.typed()
                ? PATCHES
                : PATCHES.stream().filter(each -> !each.contains("strategic")).toList();
    }

    static String phrase(int code) {
        return switch (code) {
            case 201 -> "Created";
            case 202 -> "Accepted";
            default -> "OK";
        };
    }
}
