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
 * Describes the fields of a protobuf message, by number and by JSON name.
 *
 * @param name the full name, such as {@code k8s.io.api.core.v1.PodSpec}
 * @param places the location of each JSON field, including those of inlined messages
 */
record MessageType(
        String name, Map<Integer, MessageField> fields, Map<String, FieldLocation> places) {

    enum Cardinality {
        ONE,
        LIST,
        MAP
    }

    /** Protobuf field types, named as in descriptors. */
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
     * One field of a protobuf message.
     *
     * @param name the JSON name; empty if the message's fields are inlined into the enclosing
     *     object
     * @param message the name of the field's message type; empty for scalars
     * @param zeroMatters whether zero is a value rather than unset
     */
    record MessageField(
            String name,
            Cardinality cardinality,
            FieldType type,
            String message,
            boolean zeroMatters) {

        static MessageField read(JsonNode json) {
            return new MessageField(
                    json.path("name").asString(),
                    Cardinality.valueOf(
                            json.path("shape").asString("one").toUpperCase(Locale.ROOT)),
                    FieldType.valueOf(json.path("type").asString().toUpperCase(Locale.ROOT)),
                    json.path("message").asString(""),
                    json.path("zero").asBoolean(false));
        }

        boolean isInlined() {
            return name.isEmpty();
        }

        /** Returns whether the field holds arbitrary JSON, such as a default in a CRD schema. */
        boolean embedsJson() {
            return message.endsWith(".JSON");
        }
    }

    /**
     * The location of a JSON field in the message.
     *
     * @param within the field numbers of the enclosing inlined messages, outermost first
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
                        fields.put(
                                Integer.parseInt(entry.getKey()),
                                MessageField.read(entry.getValue())));
        return new MessageType(name, Map.copyOf(fields), Map.copyOf(places(fields)));
    }

    /**
     * Maps JSON names to field locations. A message's own field hides an inlined field of the same
     * name.
     */
    private static Map<String, FieldLocation> places(Map<Integer, MessageField> fields) {
        var places = new HashMap<String, FieldLocation>();
        fields.forEach((number, field) -> {
            if (field.isInlined()) {
                MessageType inlined = MessageTypeRegistry.read(field.message());
                inlined.places.forEach((name, fieldLocation) ->
                        places.putIfAbsent(name, fieldLocation.inside(number)));
            }
        });
        fields.forEach((number, field) -> {
            if (!field.isInlined()) {
                places.put(field.name(), new FieldLocation(List.of(), number, field));
            }
        });
        return places;
    }

    @Nullable MessageField field(int number) {
        return fields.get(number);
    }

    @Nullable FieldLocation location(String jsonName) {
        return places.get(jsonName);
    }

    /** Returns whether the message only wraps a list of strings, as {@code ExtraValue} does. */
    boolean isListWrapper() {
        var only = fields.size() == 1 ? field(1) : null;
        return only != null
                && only.name().equals("items")
                && only.cardinality() == Cardinality.LIST
                && only.type() == FieldType.STRING;
    }
}
