package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

/** A response with a secret, which must not be cached. */
final class SecretResponse {

    private SecretResponse() {}

    static ApiResponse.Document of(String field, String secret) {
        return of(Json.object().put(field, secret));
    }

    static ApiResponse.Document of(JsonNode secrets) {
        return of("application/json", Json.bytes(secrets));
    }

    static ApiResponse.Document of(String type, byte[] secret) {
        return new ApiResponse.Document(
                200,
                type,
                ApiResponse.Content.of(secret),
                List.of(),
                Map.of("Cache-Control", "no-store"));
    }
}
