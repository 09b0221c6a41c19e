package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;

/**
 * A list response that is streamed object by object from the cached bytes.
 *
 * @param typedItems whether the items have {@code apiVersion} and {@code kind}
 * @param length the size in bytes, precomputed because counting reads every object
 */
record CachedJsonListContent(
        byte[] head, List<CachedObject> objects, boolean typedItems, long length)
        implements Content {

    private static final byte[] TAIL = {']', '}'};

    static CachedJsonListContent of(Kind kind, ObjectNode metadata, List<CachedObject> objects) {
        ObjectNode list = Json.object();
        list.put("kind", kind.listKind()).put("apiVersion", kind.apiVersion());
        list.set("metadata", metadata);
        list.putArray("items");
        byte[] empty = Json.bytes(list);
        byte[] head = Arrays.copyOf(empty, empty.length - TAIL.length);
        long commas = Math.max(0, objects.size() - 1);
        boolean typed = ObjectViews.hasTypedListItems(kind);
        long bytes =
                objects.stream()
                        .map(CachedObject::json)
                        .mapToLong(json -> typed ? json.length() : json.untypedLength())
                        .sum();
        return new CachedJsonListContent(head, objects, typed, empty.length + bytes + commas);
    }

    /** Returns the size of the list header only, because the objects belong to the cache. */
    @Override
    public long memory() {
        return head.length;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        out.write(head);
        boolean first = true;
        for (CachedObject object : objects) {
            if (!first) {
                out.write(',');
            }
            first = false;
            if (typedItems) {
                object.json().writeTo(out);
            } else {
                object.json().writeUntypedTo(out);
            }
        }
        out.write(TAIL);
    }
}
