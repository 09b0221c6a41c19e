package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;

import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A change to one field.
 *
 * @param pointer a JSON pointer (RFC 6901)
 * @param value the new value, or a missing node to remove the field
 */
record Edit(String pointer, JsonNode value) {
    private static final int MAX_SHOWN = 70;

    static Edit of(JsonNode json) {
        return new Edit(json.get(0).asString(), json.path(1));
    }

    ArrayNode toJson() {
        var json = Json.array().add(pointer);
        return value.isMissingNode() ? json : json.add(value);
    }

    /** Changes {@code object}, and creates missing parent objects. */
    void applyTo(ObjectNode object) {
        var path = JsonPointer.compile(pointer);
        var name = path.last().getMatchingProperty();
        if (!value.isMissingNode()) {
            object.withObject(path.head()).set(name, value.deepCopy());
        } else if (object.at(path.head()) instanceof ObjectNode parent) {
            parent.remove(name);
        }
    }

    @Override
    public String toString() {
        var text =
                value.isMissingNode()
                        ? "absent"
                        : value.toString()
                                .replaceAll("a{300}a*", "<5000 a>")
                                .replaceAll("a{254}", "<254 a>")
                                .replaceAll("a{64}", "<64 a>");
        return pointer
                + "="
                + (text.length() > MAX_SHOWN
                        ? text.substring(0, MAX_SHOWN)
                                + "...#"
                                + Integer.toHexString(text.hashCode())
                        : text);
    }
}
