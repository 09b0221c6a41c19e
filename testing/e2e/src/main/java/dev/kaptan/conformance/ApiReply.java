package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * An HTTP response from the API server.
 *
 * @param request the method and path, for error messages
 */
record ApiReply(String request, int code, String contentType, String text) {

    private static final int MAX_SHOWN_CHARS = 500;

    /** Returns the parsed body, or Jackson's MissingNode if it is not JSON. */
    JsonNode body() {
        return JsonTrees.tree(text);
    }

    /** Asserts a successful status and returns the body. */
    JsonNode ok() {
        if (code < 200 || code > 299) {
            throw new AssertionError("expected a success, but saw " + this);
        }
        return body();
    }

    /** Asserts the given error status and returns the message. */
    String rejected(int expected) {
        if (code != expected) {
            throw new AssertionError("expected a " + expected + ", but saw " + this);
        }
        return body().path("message").asString();
    }

    /** Returns the events of a finished watch. */
    List<JsonNode> events() {
        ok();
        return text.lines().map(JsonTrees::tree).toList();
    }

    @Override
    public String toString() {
        return request
                + ": "
                + code
                + " "
                + text.substring(0, Math.min(MAX_SHOWN_CHARS, text.length()));
    }
}
