package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * An answer of the API server.
 *
 * @param request method and path, for error texts
 */
record ApiReply(String request, int code, String contentType, String text) {

    private static final int SHOWN = 500;

    /** Missing where it is no JSON. */
    JsonNode body() {
        return JsonTrees.tree(text);
    }

    /** The body of an answer that must be a success. */
    JsonNode ok() {
        if (code < 200 || code > 299) {
            throw new AssertionError("expected a success, but saw " + this);
        }
        return body();
    }

    /** The message of an answer that must be refused with this code. */
    String refused(int expected) {
        if (code != expected) {
            throw new AssertionError("expected a " + expected + ", but saw " + this);
        }
        return body().path("message").asString();
    }

    /** The events of a watch that has ended. */
    List<JsonNode> events() {
        ok();
        return text.lines().map(JsonTrees::tree).toList();
    }

    @Override
    public String toString() {
        return request + ": " + code + " " + text.substring(0, Math.min(SHOWN, text.length()));
    }
}
