package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.protobuf.MessageType.FieldType;
import dev.kaptan.api.model.protobuf.MessageType.MessageField;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;


import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Base64;

/** Reads one message after the other into JSON; unknown fields are skipped, as upstream does. */
final class ProtobufToJsonReader {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** Deeper nesting is an attack: the deepest object upstream knows has about twenty levels. */
    private static final int DEEPEST = 100;

    private static final double LARGEST_WHOLE = 1L << 53;

    private int depth;

    void read(MessageType message, byte[] bytes, ObjectNode into) throws IOException {
        if (++depth > DEEPEST) {
            throw MalformedBodyException.of("proto: messages are nested deeper than " + DEEPEST);
        }
        var in = CodedInputStream.newInstance(bytes);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            var field = message.field(WireFormat.getTagFieldNumber(tag));
            if (field == null) {
                in.skipField(tag);
            } else {
                field(field, in, into);
            }
        }
        depth--;
    }

    private void field(MessageField field, CodedInputStream in, ObjectNode into) throws IOException {
        if (field.inlined()) {
            read(MessageTypeRegistry.named(field.message()), in.readByteArray(), into);
            return;
        }
        switch (field.shape()) {
            case ONE -> one(field, in, into);
            case LIST -> {
                var value = value(field, in);
                into.withArray(field.name()).add(value == null ? JSON.nullNode() : value);
            }
            case MAP -> entry(field, in.readByteArray(), into.withObject(property(field)));
        }
    }

    private void one(MessageField field, CodedInputStream in, ObjectNode into) throws IOException {
        var value = value(field, in);
        if (value != null && (!isZero(value) || field.zeroMatters() || field.embedsJson())) {
            into.set(field.name(), value);
        }
    }

    private static String property(MessageField field) {
        return "/" + field.name().replace("~", "~0").replace("/", "~1");
    }

    private void entry(MessageField field, byte[] bytes, ObjectNode map) throws IOException {
        var in = CodedInputStream.newInstance(bytes);
        var key = "";
        JsonNode value = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> key = in.readStringRequireUtf8();
                case 2 -> value = value(field, in);
                default -> in.skipField(tag);
            }
        }
        map.set(key, value == null ? zero(field) : value);
    }

    private static JsonNode zero(MessageField field) {
        return field.type() == FieldType.MESSAGE ? JSON.objectNode() : JSON.stringNode("");
    }

    private @Nullable JsonNode value(MessageField field, CodedInputStream in) throws IOException {
        return switch (field.type()) {
            case BOOL -> JSON.booleanNode(in.readBool());
            case INT32 -> JSON.numberNode(in.readInt32());
            case INT64 -> Json.number(in.readInt64());
            case DOUBLE -> real(in.readDouble());
            case STRING -> JSON.stringNode(in.readStringRequireUtf8());
            case BYTES -> JSON.stringNode(Base64.getEncoder().encodeToString(in.readByteArray()));
            case MESSAGE -> message(field.message(), in.readByteArray());
        };
    }

    /** As parsing the text that Go writes for it: whole numbers have no point. */
    private static JsonNode real(double value) {
        return value == Math.rint(value) && Math.abs(value) < LARGEST_WHOLE
                ? Json.number((long) value)
                : JSON.numberNode(BigDecimal.valueOf(value));
    }

    private @Nullable JsonNode message(String name, byte[] bytes) throws IOException {
        if (ScalarMessageCodec.areWritten(name)) {
            return ScalarMessageCodec.read(name, bytes);
        }
        var message = MessageTypeRegistry.named(name);
        var object = JSON.objectNode();
        read(message, bytes, object);
        if (SchemaUnionMessages.is(message)) {
            return SchemaUnionMessages.chosen(message, object);
        }
        return message.isNamedList() ? object.withArray("items") : object;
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
