package dev.kaptan.conformance;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.stream.StreamSupport;

/** Parses and inspects JSON trees. */
final class JsonTrees {

    private static final JsonMapper MAPPER = new JsonMapper();

    private JsonTrees() {}

    /** Parses JSON. Returns Jackson's {@link MissingNode} if the text is invalid. */
    static JsonNode tree(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns the text as a JSON string literal, which is also valid YAML. */
    static String quoted(String text) {
        return StringNode.valueOf(text).toString();
    }

    static List<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false).toList();
    }

    /** Returns the string at the JSON pointer {@code path} in each element of the list. */
    static List<String> strings(JsonNode list, String path) {
        return items(list).stream().map(each -> each.at(path).asString()).toList();
    }

    /** Returns whether the first tree contains everything in the second. */
    static boolean contains(JsonNode whole, JsonNode part) {
        if (!part.isContainer()) {
            return whole.equals(part);
        }
        if (part.isArray()) {
            return whole.size() == part.size()
                    && java.util.stream.IntStream.range(0, part.size())
                            .allMatch(i -> contains(whole.path(i), part.path(i)));
        }
        return part.properties().stream()
                .allMatch(field -> contains(whole.path(field.getKey()), field.getValue()));
    }
}
