package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.protobuf.Message.Field;
import dev.kaptan.api.model.protobuf.Message.Place;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

import java.util.List;

/**
 * Writes the JSON object that a parser reads as a message, in one pass. Fields that the message
 * does not have are left out, as are nulls.
 */
final class MessageWriter {

    private final JsonParser json;
    private final byte[] source;
    private final WireBuffer out;

    /**
     * @param json parser of {@code source}
     */
    MessageWriter(JsonParser json, byte[] source, WireBuffer out) {
        this.json = json;
        this.source = source;
        this.out = out;
    }

    /** Writes the fields of the object that the parser has just entered. */
    void fields(Message message) {
        List<Integer> within = List.of();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            JsonToken value = json.nextToken();
            Place place = message.place(name);
            if (place == null || value == JsonToken.VALUE_NULL) {
                json.skipChildren();
                continue;
            }
            if (!within.equals(place.within())) {
                within.forEach(inlined -> out.close());
                within = place.within();
                within.forEach(out::open);
            }
            field(place);
        }
        within.forEach(inlined -> out.close());
    }

    private void field(Place place) {
        Field field = place.field();
        switch (field.shape()) {
            case ONE -> value(place.number(), field);
            case LIST -> elements(place.number(), field);
            case MAP -> entries(place.number(), field);
        }
    }

    private void elements(int number, Field field) {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return;
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            value(number, field);
        }
    }

    private void entries(int number, Field field) {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            json.skipChildren();
            return;
        }
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            json.nextToken();
            out.open(number);
            out.text(1, key);
            value(2, field);
            out.close();
        }
    }

    private void value(int number, Field field) {
        switch (field.type()) {
            case BOOL -> out.number(number, json.getValueAsBoolean() ? 1 : 0);
            case INT32, INT64 -> out.number(number, json.getValueAsLong());
            case DOUBLE -> out.real(number, json.getValueAsDouble());
            case STRING -> text(number);
            case BYTES -> out.bytes(number, json.getBinaryValue());
            case MESSAGE -> message(number, field.message());
        }
    }

    private void text(int number) {
        out.text(
                number, json.getStringCharacters(), json.getStringOffset(), json.getStringLength());
    }

    private void message(int number, String name) {
        out.open(number);
        if (Scalars.areWritten(name)) {
            Scalars.write(name, json, source, out);
        } else {
            object(Messages.named(name));
        }
        out.close();
    }

    private void object(Message message) {
        if (SchemaChoice.is(message)) {
            choice(message);
        } else if (json.currentToken() == JsonToken.START_OBJECT) {
            fields(message);
        } else if (json.currentToken() == JsonToken.START_ARRAY && message.isNamedList()) {
            place(message.place("items"));
        } else {
            json.skipChildren();
        }
    }

    /** A schema, or what may stand in its place. */
    private void choice(Message message) {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            Place allows = message.place(SchemaChoice.ALLOWS);
            if (allows != null) {
                out.number(allows.number(), 1);
            }
            place(message.place(SchemaChoice.SCHEMA));
        } else {
            place(message.place(SchemaChoice.otherThanSchema(message)));
        }
    }

    private void place(@Nullable Place place) {
        if (place != null) {
            field(place);
        }
    }
}
