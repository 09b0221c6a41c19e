package dev.kaptan.runtime.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

/** Extracts the engine's error message from responses and docker-java exceptions. */
public final class DockerErrorMessages {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private DockerErrorMessages() {}

    /** Returns the {@code message} of a JSON error body, or else the text itself. */
    public static String message(String text) {
        int brace = text.indexOf('{');
        if (brace < 0) {
            return text.strip();
        }
        try {
            JsonNode message = JSON.readTree(text.substring(brace)).path("message");
            return message.isTextual() ? message.textValue().strip() : text.strip();
        } catch (JsonProcessingException e) {
            return text.strip();
        }
    }

    /** Returns the engine's error message from a docker-java exception. */
    public static String message(RuntimeException e) {
        String message = e.getMessage();
        return message == null ? e.getClass().getSimpleName() : message(message);
    }
}
