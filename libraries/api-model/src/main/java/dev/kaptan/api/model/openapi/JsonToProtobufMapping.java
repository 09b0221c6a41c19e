package dev.kaptan.api.model.openapi;

import com.google.protobuf.CodedOutputStream;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Maps the members of a JSON object to the fields of a protobuf message and defines how each is
 * encoded.
 */
final class JsonToProtobufMapping {

    /** Writes a JSON value into a field. */
    interface FieldEncoder {
        void write(CodedOutputStream out, int field, JsonNode value) throws IOException;
    }

    static final FieldEncoder TEXT =
            (out, field, value) -> out.writeString(field, value.stringValue());
    static final FieldEncoder BOOLEAN =
            (out, field, value) -> out.writeBool(field, value.booleanValue());
    static final FieldEncoder INTEGER =
            (out, field, value) -> out.writeInt64(field, value.longValue());
    static final FieldEncoder NUMBER =
            (out, field, value) -> out.writeDouble(field, value.doubleValue());

    /** Encodes a value as gnostic's {@code Any} message, whose field 2 holds YAML or JSON text. */
    static final FieldEncoder ANY =
            (out, field, value) ->
                    wrap(out, field, inner -> inner.writeString(2, value.toString()));

    private static final String EXTENSION = "x-";

    /** The buffer size in bytes. It is small, because each nested message has its own buffer. */
    private static final int BUFFER = 64;

    private interface BodyWriter {
        void write(CodedOutputStream out) throws IOException;
    }

    private record FieldMapping(int field, FieldEncoder fieldEncoder) {}

    private final Map<String, FieldMapping> members = new HashMap<>();

    JsonToProtobufMapping member(String name, int field, FieldEncoder fieldEncoder) {
        members.put(name, new FieldMapping(field, fieldEncoder));
        return this;
    }

    /** Maps the {@code x-} vendor extensions to the given protobuf field, as name-value pairs. */
    JsonToProtobufMapping extensions(int field) {
        return member(EXTENSION, field, ANY);
    }

    /**
     * Encodes an object as a message. Throws {@link IllegalArgumentException} for an unmapped
     * member.
     */
    byte[] encode(JsonNode object) {
        return bytes(out -> write(out, object));
    }

    static FieldEncoder message(JsonToProtobufMapping mapping) {
        return (out, field, value) -> wrap(out, field, inner -> mapping.write(inner, value));
    }

    /** Encodes each element of an array, or a single value. */
    static FieldEncoder each(FieldEncoder fieldEncoder) {
        return (out, field, value) -> {
            if (!value.isArray()) {
                fieldEncoder.write(out, field, value);
                return;
            }
            for (JsonNode element : value) {
                fieldEncoder.write(out, field, element);
            }
        };
    }

    /** Wraps the value in a message with a single field. */
    static FieldEncoder within(int innerField, FieldEncoder fieldEncoder) {
        return (out, field, value) ->
                wrap(out, field, inner -> fieldEncoder.write(inner, innerField, value));
    }

    /** Encodes an object as a message with a repeated field of name-value pairs. */
    static FieldEncoder map(int innerField, FieldEncoder fieldEncoder) {
        return (out, field, value) ->
                wrap(
                        out,
                        field,
                        inner -> {
                            for (var entry : value.properties()) {
                                named(
                                        inner,
                                        innerField,
                                        entry.getKey(),
                                        fieldEncoder,
                                        entry.getValue());
                            }
                        });
    }

    private void write(CodedOutputStream out, JsonNode object) throws IOException {
        for (var property : object.properties()) {
            String name = property.getKey();
            boolean extension = name.startsWith(EXTENSION);
            var fieldMapping = members.get(extension ? EXTENSION : name);
            if (fieldMapping == null) {
                throw new IllegalArgumentException("no field is known for the member " + name);
            }
            if (extension) {
                named(
                        out,
                        fieldMapping.field,
                        name,
                        fieldMapping.fieldEncoder,
                        property.getValue());
            } else {
                fieldMapping.fieldEncoder.write(out, fieldMapping.field, property.getValue());
            }
        }
    }

    private static void named(
            CodedOutputStream out,
            int field,
            String name,
            FieldEncoder fieldEncoder,
            JsonNode value)
            throws IOException {
        wrap(
                out,
                field,
                inner -> {
                    inner.writeString(1, name);
                    fieldEncoder.write(inner, 2, value);
                });
    }

    private static void wrap(CodedOutputStream out, int field, BodyWriter bodyWriter)
            throws IOException {
        out.writeByteArray(field, bytes(bodyWriter));
    }

    private static byte[] bytes(BodyWriter bodyWriter) {
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes, BUFFER);
        try {
            bodyWriter.write(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
