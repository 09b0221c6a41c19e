package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A write of an edited example.
 *
 * @param operation {@code create}, {@code update}, {@code table} or the name of a subresource
 */
record Case(String operation, List<Edit> edits) {
    static final String CREATE = "create";
    static final String UPDATE = "update";
    static final String STATUS = "status";

    /** A status update, or an update if the example has no status, that asks for a Table. */
    static final String TABLE = "table";

    static Case of(JsonNode json) {
        return new Case(
                json.get("operation").asString(),
                json.get("edits").valueStream().map(Edit::of).toList());
    }

    ObjectNode toJson() {
        var json = Json.object().put("operation", operation);
        json.putArray("edits").addAll(edits.stream().map(Edit::toJson).toList());
        return json;
    }

    /** Returns the same operation on the example as it is. */
    Case unedited() {
        return new Case(operation, List.of());
    }

    ObjectNode applyTo(ObjectNode object) {
        var edited = object.deepCopy();
        edits.forEach(edit -> edit.applyTo(edited));
        return edited;
    }

    @Override
    public String toString() {
        return operation + edits.stream().map(edit -> " " + edit).collect(Collectors.joining());
    }
}
