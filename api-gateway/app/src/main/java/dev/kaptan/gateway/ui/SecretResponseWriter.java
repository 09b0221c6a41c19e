package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.json.Json;

import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Writes a secret as a single-field JSON response that must not be cached. */
final class SecretResponseWriter {

    private SecretResponseWriter() {}

    static void write(String field, String secret, HttpServletResponse response)
            throws IOException {
        response.setHeader("Cache-Control", "no-store");
        response.setContentType("application/json");
        var reply = Json.object().put(field, secret).toString();
        response.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
    }
}
