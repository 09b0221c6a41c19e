package dev.kaptan.conformance;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.stream.StreamSupport;

/** Trees of JSON. */
final class JsonTrees {

    private static final JsonMapper MAPPER = new JsonMapper();

    private JsonTrees() {}

    /** Missing where the text is no JSON. */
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

    /** A text as JSON has it, which YAML reads, too. */
    static String quoted(String text) {
        return StringNode.valueOf(text).toString();
    }

    static List<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false).toList();
    }

    /** The texts at a path of each element. */
    static List<String> texts(JsonNode list, String path) {
        return items(list).stream().map(each -> each.at(path).asString()).toList();
    }

    /** Whether everything of one tree is in the other, which may have more fields. */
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
