package dev.kaptan.api.model.openapi;

import java.util.List;

/** The media types and HTTP reason phrases used in OpenAPI documents. */
final class OpenApiMediaTypes {

    private static final List<String> PATCHES =
            List.of(
                    "application/json-patch+json",
                    "application/merge-patch+json",
                    "application/strategic-merge-patch+json",
                    "application/apply-patch+yaml");

    private OpenApiMediaTypes() {}

    static List<String> consumed(OpenApiOperation operation) {
        if (!operation.isPatch()) {
            return List.of("*/*");
        }
        return operation.typed()
                ? PATCHES
                : PATCHES.stream().filter(each -> !each.contains("strategic")).toList();
    }

    static String reasonPhrase(int code) {
        return switch (code) {
            case 201 -> "Created";
            case 202 -> "Accepted";
            default -> "OK";
        };
    }
}
