package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Each user's unapplied edits, in memory only. A page from a link without TLS cannot keep them in
 * the browser, because the next link has another origin.
 */
final class Drafts {

    static final int MAX_BYTES = 8 << 20;

    private final Map<String, byte[]> byUser = new ConcurrentHashMap<>();

    ObjectNode of(String user) {
        var drafts = byUser.get(user);
        return drafts == null ? Json.object() : Json.parseObject(drafts);
    }

    /**
     * Replaces the drafts that {@code changes} names, and removes those that are null there.
     *
     * @throws ApiException 413 if the user's drafts would be too large
     */
    synchronized void update(String user, ObjectNode changes) {
        var bytes = Json.bytes(of(user).setAll(changes).removeNulls());
        if (bytes.length > MAX_BYTES) {
            throw ApiException.requestEntityTooLarge(MAX_BYTES);
        }
        byUser.put(user, bytes);
    }

    void clear() {
        byUser.clear();
    }
}
