package dev.kaptan.api.model.protobuf;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The fields of a message by number, and by the name that they have in JSON.
 *
 * @param name full name, {@code k8s.io.api.core.v1.PodSpec}
 * @param places where each JSON field is written, those of inlined messages too
 */
record MessageType(String name, Map<Integer, MessageField> fields, Map<String, FieldLocation> places) {

    enum Cardinality {
        ONE,
        LIST,
        MAP
    }

    /** Wire types of scalars, as descriptors call them. */
    enum FieldType {
        BOOL,
        INT32,
        INT64,
        DOUBLE,
        STRING,
        BYTES,
        MESSAGE
    }

    /**
     * @param name JSON name; empty where the fields of the message stand in the outer object
     * @param message name of the field's message; empty for scalars
     * @param zeroMatters whether zero is a value and not the absence of one
     */
    record MessageField(String name, Cardinality shape, FieldType type, String message, boolean zeroMatters) {

        static MessageField read(JsonNode json) {
            return new MessageField(
                    json.path("name").asString(),
                    Cardinality.valueOf(json.path("shape").asString("one").toUpperCase(Locale.ROOT)),
                    FieldType.valueOf(json.path("type").asString().toUpperCase(Locale.ROOT)),
                    json.path("message").asString(""),
                    json.path("zero").asBoolean(false));
        }

        boolean inlined() {
            return name.isEmpty();
        }

        /** A default of a schema: {@code false} there is not the absence of one. */
        boolean embedsJson() {
            return message.endsWith(".JSON");
        }
    }

    /**
     * Where a JSON field is written.
     *
     * @param within numbers of the inlined messages around it, the outermost first
     */
    record FieldLocation(List<Integer> within, int number, MessageField field) {

        private FieldLocation inside(int outer) {
            var all = new ArrayList<Integer>(within.size() + 1);
            all.add(outer);
            all.addAll(within);
            return new FieldLocation(List.copyOf(all), number, field);
        }
    }

    static MessageType read(String name, ObjectNode json) {
        var fields = new HashMap<Integer, MessageField>();
        json.properties()
                .forEach(entry ->
                        fields.put(Integer.parseInt(entry.getKey()), MessageField.read(entry.getValue())));
        return new MessageType(name, Map.copyOf(fields), Map.copyOf(places(fields)));
    }

    /** A field of the message itself hides one of the same name that is inlined. */
    private static Map<String, FieldLocation> places(Map<Integer, MessageField> fields) {
        var places = new HashMap<String, FieldLocation>();
        fields.forEach((number, field) -> {
            if (field.inlined()) {
                MessageType inlined = MessageTypeRegistry.read(field.message());
                inlined.places.forEach(
                        (name, place) -> places.putIfAbsent(name, place.inside(number)));
            }
        });
        fields.forEach((number, field) -> {
            if (!field.inlined()) {
                places.put(field.name(), new FieldLocation(List.of(), number, field));
            }
        });
        return places;
    }

    @Nullable MessageField field(int number) {
        return fields.get(number);
    }

    @Nullable FieldLocation place(String jsonName) {
        return places.get(jsonName);
    }

    /** {@code ExtraValue} and its like: a list that protobuf needs a message for. */
    boolean isNamedList() {
        var only = fields.size() == 1 ? field(1) : null;
        return only != null
                && only.name().equals("items")
                && only.shape() == Cardinality.LIST
                && only.type() == FieldType.STRING;
    }
}
