package dev.kaptan.api.model.patch;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;

/** Applies JSON Patches (<a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902</a>). */
public final class JsonPatch {

    /** Upstream's limit on the number of operations in one patch. */
    private static final int MAX_OPERATIONS = 10_000;

    /**
     * The limit on bytes added by {@code copy} operations (upstream's {@code
     * JSONPatchMaxCopyBytes}).
     */
    private static final long MAX_COPIED_BYTES = 3 * 1024 * 1024;

    private final boolean replaceAdds;
    private JsonNode document;
    private long copiedBytes;

    private JsonPatch(JsonNode document, boolean replaceAdds) {
        this.document = document;
        this.replaceAdds = replaceAdds;
    }

    /** Thrown, without a stack trace, when a {@code test} operation finds a different value. */
    private static final class TestOperationFailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TestOperationFailedException(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * Applies all operations atomically and returns a new document. The inputs are not modified.
     *
     * @throws ApiException BadRequest if the patch is malformed, Invalid if it cannot be applied,
     *     RequestEntityTooLarge for more than 10,000 operations
     */
    public static JsonNode apply(JsonNode document, JsonNode patch) {
        return applyOrThrow(document, patch, false);
    }

    /**
     * Like {@link #apply}, but {@code replace} adds the key if it is missing. Upstream's library
     * does this, and admission webhooks rely on it.
     *
     * @throws ApiException as for {@link #apply}
     */
    public static JsonNode applyWebhookPatch(JsonNode document, JsonNode patch) {
        return applyOrThrow(document, patch, true);
    }

    /**
     * Like {@link #applyWebhookPatch}, but returns null if a {@code test} operation fails.
     * Admission policies use such tests as conditions.
     *
     * @throws ApiException as for {@link #apply}
     */
    public static @Nullable JsonNode applyIfTestsPass(JsonNode document, JsonNode patch) {
        try {
            return run(document, patch, true);
        } catch (TestOperationFailedException failed) {
            return null;
        }
    }

    private static JsonNode applyOrThrow(JsonNode document, JsonNode patch, boolean replaceAdds) {
        try {
            return run(document, patch, replaceAdds);
        } catch (TestOperationFailedException e) {
            throw ApiException.unprocessable(String.valueOf(e.getMessage()));
        }
    }

    private static JsonNode run(JsonNode document, JsonNode patch, boolean replaceAdds) {
        if (!(patch instanceof ArrayNode operations)) {
            throw ApiException.badRequest(
                    "error decoding patch: json: cannot unmarshal object into Go value of type"
                            + " jsonpatch.Patch");
        }
        if (operations.size() > MAX_OPERATIONS) {
            throw ApiException.tooManyOperations(operations.size(), MAX_OPERATIONS);
        }
        var run = new JsonPatch(document.deepCopy(), replaceAdds);
        operations.forEach(run::step);
        return run.document;
    }

    private void step(JsonNode operation) {
        String name = operation.path("op").asString("");
        JsonPointer path = pointer(operation, "path", name);
        switch (name) {
            case "add" -> add(path, value(operation, name));
            case "remove" -> remove(path, name);
            case "replace" -> replace(path, value(operation, name));
            case "move" -> move(pointer(operation, "from", name), path);
            case "copy" -> copy(pointer(operation, "from", name), path);
            case "test" -> test(path, value(operation, name));
            default -> throw ApiException.unprocessable("Unexpected kind: " + name);
        }
    }

    private static JsonPointer pointer(JsonNode operation, String field, String name) {
        JsonNode text = operation.path(field);
        if (!text.isString()) {
            throw ApiException.unprocessable(
                    "%s operation failed to decode %s: missing value".formatted(name, field));
        }
        return JsonPointer.parse(text.asString());
    }

    private static JsonNode value(JsonNode operation, String name) {
        JsonNode value = operation.get("value");
        if (value == null) {
            throw ApiException.unprocessable(
                    name + " operation failed to decode value: missing value");
        }
        return value.deepCopy();
    }

    private void add(JsonPointer path, JsonNode value) {
        if (path.isRoot()) {
            document = value;
            return;
        }
        switch (path.parent().resolve(document)) {
            case ObjectNode object -> object.set(path.last(), value);
            case ArrayNode array -> insert(array, path, value);
            default -> throw missing("add", path);
        }
    }

    private static void insert(ArrayNode array, JsonPointer path, JsonNode value) {
        int index = path.last().equals("-") ? array.size() : JsonPointer.index(path.last());
        if (index < 0 || index > array.size()) {
            throw ApiException.unprocessable(
                    "add operation does not apply: doc is missing path: \"%s\": invalid index referenced: %s"
                            .formatted(path.text(), path.last()));
        }
        array.insert(index, value);
    }

    private void remove(JsonPointer path, String operation) {
        if (path.isRoot() || path.resolve(document).isMissingNode()) {
            throw missing(operation, path);
        }
        switch (path.parent().resolve(document)) {
            case ObjectNode object -> object.remove(path.last());
            case ArrayNode array -> array.remove(JsonPointer.index(path.last()));
            default -> throw missing(operation, path);
        }
    }

    private void replace(JsonPointer path, JsonNode value) {
        boolean added = replaceAdds && !path.isRoot() && path.parent().resolve(document).isObject();
        if (path.resolve(document).isMissingNode() && !added) {
            throw missing("replace", path);
        }
        if (path.isRoot()) {
            document = value;
            return;
        }
        switch (path.parent().resolve(document)) {
            case ObjectNode object -> object.set(path.last(), value);
            case ArrayNode array -> array.set(JsonPointer.index(path.last()), value);
            default -> throw missing("replace", path);
        }
    }

    private void move(JsonPointer from, JsonPointer to) {
        if (to.isWithin(from) && !to.equals(from)) {
            throw ApiException.unprocessable(
                    "move operation does not apply: \"%s\" lies within \"%s\""
                            .formatted(to.text(), from.text()));
        }
        JsonNode value = source(from, "move");
        remove(from, "move");
        add(to, value);
    }

    private void copy(JsonPointer from, JsonPointer to) {
        JsonNode value = source(from, "copy");
        copiedBytes += Json.bytes(value).length;
        if (copiedBytes > MAX_COPIED_BYTES) {
            throw ApiException.unprocessable(
                    "Unable to complete the copy, the accumulated size increase of copy is %d, exceeding the limit %d"
                            .formatted(copiedBytes, MAX_COPIED_BYTES));
        }
        add(to, value.deepCopy());
    }

    private JsonNode source(JsonPointer from, String operation) {
        JsonNode value = from.resolve(document);
        if (value.isMissingNode()) {
            throw missing(operation, from);
        }
        return value;
    }

    private void test(JsonPointer path, JsonNode expected) {
        JsonNode found = path.resolve(document);
        boolean bothNull = found.isMissingNode() && expected.isNull();
        if (!bothNull && !isEqual(found, expected)) {
            throw new TestOperationFailedException(
                    "testing value " + path.text() + " failed: test failed");
        }
    }

    /** Compares JSON values, with numbers compared by value regardless of notation. */
    private static boolean isEqual(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> a.isNumber() && b.isNumber() ? compare(a, b) : a.equals(b) ? 0 : 1,
                other);
    }

    private static int compare(JsonNode one, JsonNode other) {
        BigDecimal left = one.decimalValue();
        return left.compareTo(other.decimalValue());
    }

    /**
     * Creates upstream's error for a missing path. The message depends on whether the parent
     * exists.
     */
    private ApiException missing(String operation, JsonPointer path) {
        boolean parentThere = !path.isRoot() && path.parent().resolve(document).isContainer();
        return ApiException.unprocessable(
                switch (parentThere ? operation : "") {
                    case "remove", "move" ->
                            "error in remove for path: '%s': Unable to remove nonexistent key: %s: missing value"
                                    .formatted(path.text(), path.last());
                    case "replace" ->
                            "replace operation does not apply: doc is missing key: %s: missing value"
                                    .formatted(path.text());
                    default ->
                            "%s operation does not apply: doc is missing path: \"%s\": missing value"
                                    .formatted(operation, path.text());
                });
    }
}
