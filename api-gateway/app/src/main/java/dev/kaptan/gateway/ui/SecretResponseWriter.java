package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.json.Json;

import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A JSON object of one field, which nothing on the way may keep. */
final class SecretResponseWriter {

    private SecretResponseWriter() {}

    static void write(String field, String secret, HttpServletResponse response)
            throws IOException {
        response.setHeader("Cache-Control", "no-store");
        response.setContentType("application/json");
        var answer = Json.object().put(field, secret).toString();
        response.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
    }
}
