package dev.kaptan.differential;

import tools.jackson.databind.JsonNode;

/**
 * An HTTP request to an API server.
 *
 * @param path the path with its query
 */
public record Request(String method, String path, String contentType, String accept, String body) {
    private static final String JSON = "application/json";

    public static Request get(String path) {
        return new Request("GET", path, JSON, JSON, "");
    }

    public static Request delete(String path) {
        return new Request("DELETE", path, JSON, JSON, "");
    }

    public static Request post(String path, JsonNode body) {
        return new Request("POST", path, JSON, JSON, body.toString());
    }

    public static Request put(String path, JsonNode body) {
        return new Request("PUT", path, JSON, JSON, body.toString());
    }

    /**
     * @param type {@code merge}, {@code strategic-merge}, {@code json} or {@code apply}
     */
    public static Request patch(String type, String path, JsonNode body) {
        var suffix = type.equals("apply") ? "yaml" : "json";
        return new Request(
                "PATCH", path, "application/" + type + "-patch+" + suffix, JSON, body.toString());
    }

    /** Returns this request, asking for a Table. */
    public Request asTable() {
        return new Request(method, path, contentType, JSON + ";as=Table;v=v1;g=meta.k8s.io", body);
    }
}
