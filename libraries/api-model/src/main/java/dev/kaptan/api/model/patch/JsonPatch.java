package dev.kaptan.api.model.patch;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.TypeMismatchException;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Applies JSON Patches (<a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902</a>) as upstream
 * does. Unlike the RFC, it reads a missing key or {@code value} as null, so {@code replace} adds a
 * key, and it cannot {@code add} a whole document.
 */
public final class JsonPatch {

    /** Upstream's limit on the number of operations in one patch. */
    private static final int MAX_OPERATIONS = 10_000;

    /**
     * The limit on bytes added by {@code copy} operations (upstream's {@code
     * JSONPatchMaxCopyBytes}).
     */
    private static final long MAX_COPIED_BYTES = 3 * 1024 * 1024;

    private JsonNode document;
    private long copiedBytes;

    private JsonPatch(JsonNode document) {
        this.document = document;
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
        try {
            return run(document, patch);
        } catch (TestOperationFailedException e) {
            throw ApiException.unprocessable(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Like {@link #apply}, but returns null if a {@code test} operation fails. Admission policies
     * use such tests as conditions.
     *
     * @throws ApiException as for {@link #apply}
     */
    public static @Nullable JsonNode applyIfTestsPass(JsonNode document, JsonNode patch) {
        try {
            return run(document, patch);
        } catch (TestOperationFailedException failed) {
            return null;
        }
    }

    private static JsonNode run(JsonNode document, JsonNode patch) {
        requireOperations(patch);
        if (patch.size() > MAX_OPERATIONS) {
            throw ApiException.tooManyOperations(patch.size(), MAX_OPERATIONS);
        }
        var run = new JsonPatch(document.deepCopy());
        patch.forEach(run::step);
        return run.document;
    }

    private static void requireOperations(JsonNode patch) {
        requireType(patch.isArray(), patch, "value of type []handlers.jsonPatchOp");
        for (JsonNode operation : patch) {
            requireType(operation.isObject(), operation, "value of type handlers.jsonPatchOp");
            for (String name : List.of("op", "path", "from")) {
                JsonNode value = operation.path(name);
                requireType(
                        value.isString() || value.isMissingNode(),
                        value,
                        "struct field jsonPatchOp." + name + " of type string");
            }
        }
    }

    private static void requireType(boolean fits, JsonNode value, String target) {
        if (!fits && !value.isNull()) {
            throw ApiException.badRequest(
                    "error decoding patch: json: cannot unmarshal %s into Go %s"
                            .formatted(TypeMismatchException.jsonType(value), target));
        }
    }

    private void step(JsonNode operation) {
        String name = operation.path("op").asString("");
        JsonNode value =
                operation.has("value") ? operation.get("value").deepCopy() : NullNode.getInstance();
        switch (name) {
            case "add" -> locate(name, pointer(operation, "path")).add(value);
            case "remove" -> locate(name, pointer(operation, "path")).remove();
            case "replace" -> replace(pointer(operation, "path"), value);
            case "move" -> move(pointer(operation, "from"), pointer(operation, "path"));
            case "copy" -> copy(pointer(operation, "from"), pointer(operation, "path"));
            case "test" -> test(pointer(operation, "path"), value);
            default -> throw ApiException.unprocessable("Unexpected kind: " + name);
        }
    }

    private static JsonPointer pointer(JsonNode operation, String field) {
        if (!operation.hasNonNull(field)) {
            throw ApiException.unprocessable(
                    "%s operation failed to decode %s: missing value"
                            .formatted(operation.path("op").asString(), field));
        }
        return JsonPointer.parse(operation.get(field).asString());
    }

    private Location locate(String operation, JsonPointer path) {
        JsonNode container = path.container(document);
        if (container == null) {
            throw ApiException.unprocessable(
                    "%s operation does not apply: doc is missing path: \"%s\": missing value"
                            .formatted(operation, path.text()));
        }
        return new Location(operation, path, container);
    }

    private void replace(JsonPointer path, JsonNode value) {
        if (!path.isRoot()) {
            locate("replace", path).set(value);
        } else if (value.isContainer()) {
            document = value;
        } else {
            throw ApiException.unprocessable("replace operation value must be object or array");
        }
    }

    private void move(JsonPointer from, JsonPointer to) {
        JsonNode value = locate("move", from).remove();
        locate("move", to).add(value);
    }

    private void copy(JsonPointer from, JsonPointer to) {
        JsonNode value = locate("copy", from).get();
        copiedBytes += Json.bytes(value).length;
        if (copiedBytes > MAX_COPIED_BYTES) {
            throw ApiException.unprocessable(
                    "Unable to complete the copy, the accumulated size increase of copy is %d, exceeding the limit %d"
                            .formatted(copiedBytes, MAX_COPIED_BYTES));
        }
        locate("copy", to).add(value.deepCopy());
    }

    private void test(JsonPointer path, JsonNode expected) {
        JsonNode found = path.isRoot() ? document : locate("test", path).get();
        if (!found.equals((one, other) -> isSameScalar(one, other) ? 0 : 1, expected)) {
            throw new TestOperationFailedException(
                    "testing value " + path.text() + " failed: test failed");
        }
    }

    /** Upstream compares the text of numbers, so 1 is not 1.0. */
    private static boolean isSameScalar(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? one.asString().equals(other.asString())
                : one.equals(other);
    }

    /** A key of an object or an index of an array, which need not exist. */
    private record Location(String operation, JsonPointer path, JsonNode container) {

        JsonNode get() {
            JsonNode value =
                    container.isArray()
                            ? container.get(index(container.size()))
                            : container.get(path.last());
            return value == null ? NullNode.getInstance() : value;
        }

        void set(JsonNode value) {
            if (container instanceof ArrayNode array) {
                array.set(index(array.size()), value);
            } else {
                ((ObjectNode) container).set(path.last(), value);
            }
        }

        void add(JsonNode value) {
            if (container instanceof ArrayNode array) {
                array.insert(
                        path.last().equals("-") ? array.size() : index(array.size() + 1), value);
            } else {
                set(value);
            }
        }

        JsonNode remove() {
            if (container instanceof ArrayNode array) {
                return array.remove(index(array.size()));
            }
            if (!container.has(path.last())) {
                throw failure(
                        "Unable to remove nonexistent key: " + path.last() + ": missing value");
            }
            return ((ObjectNode) container).remove(path.last());
        }

        private int index(int positions) {
            int index = JsonPointer.index(path.last(), positions);
            if (index < 0) {
                throw failure(
                        "Unable to access invalid index: "
                                + path.last()
                                + ": invalid index referenced");
            }
            return index;
        }

        private ApiException failure(String reason) {
            return ApiException.unprocessable(
                    "error in %s for path: '%s': %s".formatted(operation, path.text(), reason));
        }
    }
}
