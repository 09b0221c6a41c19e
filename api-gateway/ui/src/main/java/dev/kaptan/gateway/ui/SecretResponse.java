package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;

import java.util.List;
import java.util.Map;

/** A secret as a single-field JSON response that must not be cached. */
final class SecretResponse {

    private SecretResponse() {}

    static ApiResponse.Document of(String field, String secret) {
        return new ApiResponse.Document(
                200,
                "application/json",
                ApiResponse.Content.of(Json.bytes(Json.object().put(field, secret))),
                List.of(),
                Map.of("Cache-Control", "no-store"));
    }
}
