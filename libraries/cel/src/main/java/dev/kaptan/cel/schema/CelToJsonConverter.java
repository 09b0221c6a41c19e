package dev.kaptan.cel.schema;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.ObjectValue;
import dev.kaptan.cel.value.TypeValue;
import dev.kaptan.cel.value.UInt;
import dev.kaptan.cel.value.ValueFormatter;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.math.BigInteger;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * Converts a CEL value to JSON. The size is limited, because a short expression can repeat a value
 * often enough to produce huge output.
 */
public final class CelToJsonConverter {

    /** The maximum size of the JSON, which equals the API server's request size limit. */
    private static final long MAX_BYTES = 3 * 1024 * 1024;

    private long bytes;

    private CelToJsonConverter() {}

    /**
     * Converts a CEL value to a new JSON tree.
     *
     * @throws CelException if the value has no JSON form or exceeds the request size limit
     */
    public static JsonNode of(Object value) {
        return Json.parse(Json.bytes(new CelToJsonConverter().node(value)));
    }

    /** Adds the text's approximate JSON size to the total, and throws if that exceeds the limit. */
    private void count(String text) {
        bytes += text.length() + 1;
        if (bytes > MAX_BYTES) {
            throw new CelException("the value has more than " + MAX_BYTES + " bytes as JSON");
        }
    }

    private JsonNode counted(JsonNode json) {
        count(json.isString() ? json.asString() : "");
        json.forEach(this::counted);
        if (json.isObject()) {
            json.propertyNames().forEach(this::count);
        }
        return json;
    }

    private JsonNode node(Object value) {
        count("");
        return switch (value) {
            case CelNull none -> NullNode.getInstance();
            case Boolean truth -> BooleanNode.valueOf(truth);
            case Long number -> LongNode.valueOf(number);
            case UInt number -> Json.object().numberNode(new BigInteger(number.toString()));
            case Double number when Double.isFinite(number) -> DoubleNode.valueOf(number);
            case String text -> text(text);
            case BytesValue data -> text(Base64.getEncoder().encodeToString(data.toArray()));
            case Duration duration -> StringNode.valueOf(ValueFormatter.of(duration));
            case OffsetDateTime time -> StringNode.valueOf(ValueFormatter.of(time));
            case JsonMap map -> counted(map.json());
            case JsonObject object -> counted(object.json());
            case JsonList list -> counted(list.json());
            case List<?> list -> array(list);
            case MapValue map -> object(map);
            case ObjectValue object -> object(object);
            default ->
                    throw new CelException(
                            "a value of type " + TypeValue.nameOf(value) + " has no form in JSON");
        };
    }

    private StringNode text(String text) {
        count(text);
        return StringNode.valueOf(text);
    }

    private ArrayNode array(List<?> list) {
        ArrayNode array = Json.array();
        list.forEach(each -> array.add(node(each)));
        return array;
    }

    private ObjectNode object(MapValue map) {
        ObjectNode object = Json.object();
        for (Object key : map.keys()) {
            if (!(key instanceof String name)) {
                throw new CelException(
                        "map key %s is of type %s, not string"
                                .formatted(ValueFormatter.of(key), TypeValue.nameOf(key)));
            }
            count(name);
            object.set(name, node(Objects.requireNonNull(map.get(key))));
        }
        return object;
    }

    private ObjectNode object(ObjectValue value) {
        ObjectNode object = Json.object();
        for (String name : value.fields()) {
            object.set(name, node(Objects.requireNonNull(value.field(name))));
        }
        return object;
    }
}
