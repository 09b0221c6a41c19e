package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.protobuf.MessageType.FieldLocation;
import dev.kaptan.api.model.protobuf.MessageType.MessageField;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

import java.util.List;

/**
 * Encodes a JSON object from a streaming parser as a protobuf message, in one pass. Omits nulls and
 * fields that the message does not have.
 */
final class JsonToProtobufWriter {

    private final JsonParser json;
    private final byte[] source;
    private final ProtobufWireBuffer out;

    /** Creates a writer. The parser must be reading {@code source}. */
    JsonToProtobufWriter(JsonParser json, byte[] source, ProtobufWireBuffer out) {
        this.json = json;
        this.source = source;
        this.out = out;
    }

    /** Writes the fields of the object that the parser has just entered. */
    void writeFields(MessageType message) {
        List<Integer> within = List.of();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            JsonToken value = json.nextToken();
            FieldLocation fieldLocation = message.location(name);
            if (fieldLocation == null || value == JsonToken.VALUE_NULL) {
                json.skipChildren();
                continue;
            }
            if (!within.equals(fieldLocation.within())) {
                within.forEach(inlined -> out.close());
                within = fieldLocation.within();
                within.forEach(out::open);
            }
            writeField(fieldLocation);
        }
        within.forEach(inlined -> out.close());
    }

    private void writeField(FieldLocation fieldLocation) {
        MessageField field = fieldLocation.field();
        switch (field.cardinality()) {
            case ONE -> writeValue(fieldLocation.number(), field);
            case LIST -> writeElements(fieldLocation.number(), field);
            case MAP -> writeMapEntries(fieldLocation.number(), field);
        }
    }

    private void writeElements(int number, MessageField field) {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return;
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            writeValue(number, field);
        }
    }

    private void writeMapEntries(int number, MessageField field) {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            json.skipChildren();
            return;
        }
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            json.nextToken();
            out.open(number);
            out.text(1, key);
            if (json.currentToken() != JsonToken.VALUE_NULL) {
                writeValue(2, field);
            }
            out.close();
        }
    }

    private void writeValue(int number, MessageField field) {
        switch (field.type()) {
            case BOOL -> out.number(number, json.getValueAsBoolean() ? 1 : 0);
            case INT32, INT64 -> out.number(number, json.getValueAsLong());
            case DOUBLE -> out.real(number, json.getValueAsDouble());
            case STRING -> writeString(number);
            case BYTES -> out.bytes(number, json.getBinaryValue());
            case MESSAGE -> writeMessage(number, field.message());
        }
    }

    private void writeString(int number) {
        out.text(
                number, json.getStringCharacters(), json.getStringOffset(), json.getStringLength());
    }

    private void writeMessage(int number, String name) {
        out.open(number);
        if (ScalarMessageCodec.isScalar(name)) {
            ScalarMessageCodec.write(name, json, source, out);
        } else {
            writeObject(MessageTypeRegistry.forName(name));
        }
        out.close();
    }

    private void writeObject(MessageType message) {
        if (SchemaUnionMessages.isUnion(message)) {
            writeSchemaUnion(message);
        } else if (json.currentToken() == JsonToken.START_OBJECT) {
            writeFields(message);
        } else if (json.currentToken() == JsonToken.START_ARRAY && message.isListWrapper()) {
            writeIfMapped(message.location("items"));
        } else {
            json.skipChildren();
        }
    }

    /**
     * Writes a CRD schema field that holds a schema or an alternative: a boolean for {@code
     * additionalProperties}, a list for {@code items}.
     */
    private void writeSchemaUnion(MessageType message) {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            FieldLocation allows = message.location(SchemaUnionMessages.ALLOWS);
            if (allows != null) {
                out.number(allows.number(), 1);
            }
            writeIfMapped(message.location(SchemaUnionMessages.SCHEMA));
        } else {
            writeIfMapped(message.location(SchemaUnionMessages.alternativeField(message)));
        }
    }

    private void writeIfMapped(@Nullable FieldLocation fieldLocation) {
        if (fieldLocation != null) {
            writeField(fieldLocation);
        }
    }
}
