package dev.kaptan.api.model.openapi;

import java.util.Locale;

/** Formats API group names for OpenAPI paths, tags and operation IDs. */
final class ApiGroupNames {

    private ApiGroupNames() {}

    /** Returns a path such as {@code /api/v1} or {@code /apis/apps/v1}. */
    static String path(String group, String version) {
        return group.isEmpty() ? "/api/" + version : "/apis/" + group + "/" + version;
    }

    /**
     * Returns the camel-case name without the k8s.io domain: {@code core}, {@code apps}, {@code
     * rbacAuthorization}.
     */
    static String camelCase(String group) {
        if (group.isEmpty()) {
            return "core";
        }
        var name = new StringBuilder();
        for (String part : group.replaceFirst("\\.k8s\\.io$", "").split("[.-]")) {
            name.append(
                    name.isEmpty()
                            ? part
                            : part.substring(0, 1).toUpperCase(Locale.ROOT) + part.substring(1));
        }
        return name.toString();
    }
}
