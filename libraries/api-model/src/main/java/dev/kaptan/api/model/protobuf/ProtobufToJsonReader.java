package dev.kaptan.api.model.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.protobuf.MessageType.FieldType;
import dev.kaptan.api.model.protobuf.MessageType.MessageField;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Base64;

/** Decodes protobuf messages into JSON, one at a time. Skips unknown fields, as upstream does. */
final class ProtobufToJsonReader {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** The nesting limit for messages. Upstream's deepest object has about twenty levels. */
    private static final int MAX_DEPTH = 100;

    private static final double MAX_EXACT_INTEGER = 1L << 53;

    private int depth;

    void read(MessageType message, byte[] bytes, ObjectNode into) throws IOException {
        if (++depth > MAX_DEPTH) {
            throw MalformedBodyException.of("proto: messages are nested deeper than " + MAX_DEPTH);
        }
        var in = CodedInputStream.newInstance(bytes);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            var field = message.field(WireFormat.getTagFieldNumber(tag));
            if (field == null) {
                in.skipField(tag);
            } else {
                readField(field, in, into);
            }
        }
        depth--;
    }

    private void readField(MessageField field, CodedInputStream in, ObjectNode into)
            throws IOException {
        if (field.isInlined()) {
            read(MessageTypeRegistry.forName(field.message()), in.readByteArray(), into);
            return;
        }
        switch (field.cardinality()) {
            case ONE -> readSingular(field, in, into);
            case LIST -> {
                var value = readValue(field, in);
                into.withArray(field.name()).add(value == null ? JSON.nullNode() : value);
            }
            case MAP -> readMapEntry(field, in.readByteArray(), into.withObject(property(field)));
        }
    }

    private void readSingular(MessageField field, CodedInputStream in, ObjectNode into)
            throws IOException {
        var value = readValue(field, in);
        if (value != null && (!isZero(value) || field.zeroMatters() || field.embedsJson())) {
            into.set(field.name(), value);
        }
    }

    private static String property(MessageField field) {
        return "/" + field.name().replace("~", "~0").replace("/", "~1");
    }

    private void readMapEntry(MessageField field, byte[] bytes, ObjectNode map) throws IOException {
        var in = CodedInputStream.newInstance(bytes);
        var key = "";
        JsonNode value = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> key = in.readStringRequireUtf8();
                case 2 -> value = readValue(field, in);
                default -> in.skipField(tag);
            }
        }
        map.set(key, value == null ? zero(field) : value);
    }

    private static JsonNode zero(MessageField field) {
        if (field.message().endsWith(".Time")) {
            return JSON.nullNode();
        }
        return field.type() == FieldType.MESSAGE ? JSON.objectNode() : JSON.stringNode("");
    }

    private @Nullable JsonNode readValue(MessageField field, CodedInputStream in)
            throws IOException {
        return switch (field.type()) {
            case BOOL -> JSON.booleanNode(in.readBool());
            case INT32 -> JSON.numberNode(in.readInt32());
            case INT64 -> Json.number(in.readInt64());
            case DOUBLE -> doubleNode(in.readDouble());
            case STRING -> JSON.stringNode(in.readStringRequireUtf8());
            case BYTES -> JSON.stringNode(Base64.getEncoder().encodeToString(in.readByteArray()));
            case MESSAGE -> readMessage(field.message(), in.readByteArray());
        };
    }

    /** Converts a double to JSON as Go does: whole numbers have no decimal point. */
    private static JsonNode doubleNode(double value) {
        return value == Math.rint(value) && Math.abs(value) < MAX_EXACT_INTEGER
                ? Json.number((long) value)
                : JSON.numberNode(BigDecimal.valueOf(value));
    }

    private @Nullable JsonNode readMessage(String name, byte[] bytes) throws IOException {
        if (ScalarMessageCodec.isScalar(name)) {
            return ScalarMessageCodec.read(name, bytes);
        }
        var message = MessageTypeRegistry.forName(name);
        var object = JSON.objectNode();
        read(message, bytes, object);
        if (SchemaUnionMessages.isUnion(message)) {
            return SchemaUnionMessages.toJson(message, object);
        }
        return message.isListWrapper() ? object.withArray("items") : object;
    }

    private static boolean isZero(JsonNode value) {
        return switch (value.getNodeType()) {
            case BOOLEAN -> !value.asBoolean();
            case NUMBER -> value.asDouble() == 0;
            case STRING -> value.asString().isEmpty();
            default -> false;
        };
    }
}
