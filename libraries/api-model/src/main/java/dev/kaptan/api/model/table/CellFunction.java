package dev.kaptan.api.model.table;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Computes the value of a Table cell from an object and the current time. */
@FunctionalInterface
interface CellFunction {

    String NONE = "<none>";

    JsonNode of(ObjectNode object, Instant now);

    static CellFunction text(Function<ObjectNode, String> function) {
        return (object, now) -> JsonNodeFactory.instance.stringNode(function.apply(object));
    }

    static CellFunction number(ToLongFunction<ObjectNode> function) {
        return (object, now) -> JsonNodeFactory.instance.numberNode(function.applyAsLong(object));
    }

    /** Returns the text, or the fallback if it is empty. */
    static String orElse(String text, String fallback) {
        return text.isEmpty() ? fallback : text;
    }
}
