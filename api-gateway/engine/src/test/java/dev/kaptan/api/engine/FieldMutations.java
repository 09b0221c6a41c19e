package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.Arrays;
import java.util.List;

/** Changes one field of an object, using the change names in the recorded upstream responses. */
final class FieldMutations {

    private FieldMutations() {}

    /**
     * @param path the slash-separated field path
     * @return a modified copy
     */
    static ObjectNode changed(ObjectNode object, String path, String change) {
        ObjectNode copy = object.deepCopy();
        List<String> names =
                Arrays.stream(path.split("/")).map(name -> name.replace("~1", "/")).toList();
        JsonNode owner = copy;
        for (String name : names.subList(0, names.size() - 1)) {
            owner = owner instanceof ArrayNode list ? list.get(index(name)) : owner.get(name);
        }
        String last = names.getLast();
        boolean absent = change.equals("absent");
        if (owner instanceof ArrayNode list && absent) {
            list.remove(index(last));
        } else if (owner instanceof ArrayNode list) {
            list.set(index(last), value(list.get(index(last)), change));
        } else if (absent) {
            ((ObjectNode) owner).remove(last);
        } else {
            ((ObjectNode) owner).set(last, value(owner.get(last), change));
        }
        return copy;
    }

    /**
     * A recorded upstream response.
     *
     * @param path the slash-separated field path
     * @param changes the names of the values that were assigned in turn
     */
    record RecordedResponse(String object, String path, List<String> changes, String response) {
        static RecordedResponse read(String line) {
            String[] words = line.split("\t", -1);
            return new RecordedResponse(words[0], words[1], List.of(words[2].split(",")), words[3]);
        }
    }

    private static int index(String name) {
        return Integer.parseInt(name);
    }

    private static JsonNode value(JsonNode old, String change) {
        JsonNodeFactory json = JsonNodeFactory.instance;
        return switch (change) {
            case "empty" ->
                    old.isString()
                            ? json.stringNode("")
                            : old.isArray() ? json.arrayNode() : json.objectNode();
            case "odd" -> json.stringNode("A_b!");
            case "slash" -> json.stringNode("example.com/a");
            case "dots" -> json.stringNode("a..b");
            case "spaces" -> json.stringNode(" a ");
            case "long" -> json.stringNode("a".repeat(254));
            case "not" -> json.booleanNode(!old.asBoolean());
            case "negative" -> json.numberNode(-1);
            case "zero" -> json.numberNode(0);
            case "big" -> json.numberNode(70_000);
            case "huge" -> json.numberNode(Integer.MAX_VALUE);
            case "twice" -> ((ArrayNode) old.deepCopy()).add(old.get(0));
            default -> throw new IllegalArgumentException(change);
        };
    }

    /** Returns the path for a dry-run create of the object. */
    static String path(ObjectNode object) {
        String apiVersion = Json.text(object, "apiVersion");
        Kind kind = BuiltInKinds.kinds().byApiVersion(apiVersion, Json.text(object, "kind"));
        assertThat(kind).as(apiVersion).isNotNull();
        return (kind.group().isEmpty() ? "/api/" : "/apis/")
                + apiVersion
                + (kind.namespaced() ? "/namespaces/default/" : "/")
                + kind.plural()
                + "?dryRun=All";
    }
}
