package dev.kaptan.gateway.login;

import dev.kaptan.api.model.json.Json;

import jakarta.servlet.http.HttpServletResponse;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;

/** Writes a JSON response that must not be cached. */
final class JsonResponse {

    private JsonResponse() {}

    static void write(HttpServletResponse response, ObjectNode body) throws IOException {
        response.setContentType("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.getOutputStream().write(Json.bytes(body));
    }
}
