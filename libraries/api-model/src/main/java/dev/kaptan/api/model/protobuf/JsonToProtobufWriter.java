package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.protobuf.MessageType.FieldLocation;
import dev.kaptan.api.model.protobuf.MessageType.MessageField;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

import java.util.List;

/**
 * Writes the JSON object that a parser reads as a message, in one pass. Fields that the message
 * does not have are left out, as are nulls.
 */
final class JsonToProtobufWriter {

    private final JsonParser json;
    private final byte[] source;
    private final ProtobufWireBuffer out;

    /**
     * @param json parser of {@code source}
     */
    JsonToProtobufWriter(JsonParser json, byte[] source, ProtobufWireBuffer out) {
        this.json = json;
        this.source = source;
        this.out = out;
    }

    /** Writes the fields of the object that the parser has just entered. */
    void fields(MessageType message) {
        List<Integer> within = List.of();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            JsonToken value = json.nextToken();
            FieldLocation place = message.place(name);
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

    private void field(FieldLocation place) {
        MessageField field = place.field();
        switch (field.shape()) {
            case ONE -> value(place.number(), field);
            case LIST -> elements(place.number(), field);
            case MAP -> entries(place.number(), field);
        }
    }

    private void elements(int number, MessageField field) {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return;
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            value(number, field);
        }
    }

    private void entries(int number, MessageField field) {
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

    private void value(int number, MessageField field) {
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
        if (ScalarMessageCodec.areWritten(name)) {
            ScalarMessageCodec.write(name, json, source, out);
        } else {
            object(MessageTypeRegistry.named(name));
        }
        out.close();
    }

    private void object(MessageType message) {
        if (SchemaUnionMessages.is(message)) {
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
    private void choice(MessageType message) {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            FieldLocation allows = message.place(SchemaUnionMessages.ALLOWS);
            if (allows != null) {
                out.number(allows.number(), 1);
            }
            place(message.place(SchemaUnionMessages.SCHEMA));
        } else {
            place(message.place(SchemaUnionMessages.otherThanSchema(message)));
        }
    }

    private void place(@Nullable FieldLocation place) {
        if (place != null) {
            field(place);
        }
    }
}
