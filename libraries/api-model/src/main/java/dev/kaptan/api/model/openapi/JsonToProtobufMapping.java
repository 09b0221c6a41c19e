package dev.kaptan.api.model.openapi;

import com.google.protobuf.CodedOutputStream;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/** A protobuf message as a table: which member of a JSON object goes into which field, and how. */
final class JsonToProtobufMapping {

    /** Writes a JSON value into a field. */
    interface FieldEncoder {
        void write(CodedOutputStream out, int field, JsonNode value) throws IOException;
    }

    static final FieldEncoder TEXT = (out, field, value) -> out.writeString(field, value.stringValue());
    static final FieldEncoder FLAG = (out, field, value) -> out.writeBool(field, value.booleanValue());
    static final FieldEncoder WHOLE = (out, field, value) -> out.writeInt64(field, value.longValue());
    static final FieldEncoder NUMBER = (out, field, value) -> out.writeDouble(field, value.doubleValue());

    /** Anything, as YAML (of which JSON is a part) in the second field of a message. */
    static final FieldEncoder ANY =
            (out, field, value) ->
                    wrap(out, field, inner -> inner.writeString(2, value.toString()));

    private static final String EXTENSION = "x-";

    /** Every message within another has a buffer of its own, and most are small. */
    private static final int BUFFER = 64;

    private interface BodyWriter {
        void write(CodedOutputStream out) throws IOException;
    }

    private record FieldMapping(int field, FieldEncoder form) {}

    private final Map<String, FieldMapping> members = new HashMap<>();

    JsonToProtobufMapping member(String name, int field, FieldEncoder form) {
        members.put(name, new FieldMapping(field, form));
        return this;
    }

    /** Where members that begin with {@code x-} go, by name. */
    JsonToProtobufMapping extensions(int field) {
        return member(EXTENSION, field, ANY);
    }

    /**
     * Throws {@link IllegalArgumentException} for a member that the table lacks: nothing is left
     * out silently.
     */
    byte[] encode(JsonNode object) {
        return bytes(out -> write(out, object));
    }

    static FieldEncoder message(JsonToProtobufMapping shape) {
        return (out, field, value) -> wrap(out, field, inner -> shape.write(inner, value));
    }

    /** Each element of an array, or the one value there is. */
    static FieldEncoder each(FieldEncoder form) {
        return (out, field, value) -> {
            if (!value.isArray()) {
                form.write(out, field, value);
                return;
            }
            for (JsonNode element : value) {
                form.write(out, field, element);
            }
        };
    }

    /** A message whose only field is the value. */
    static FieldEncoder within(int innerField, FieldEncoder form) {
        return (out, field, value) ->
                wrap(out, field, inner -> form.write(inner, innerField, value));
    }

    /** A message whose field repeats the members of an object as pairs of name and value. */
    static FieldEncoder map(int innerField, FieldEncoder form) {
        return (out, field, value) ->
                wrap(
                        out,
                        field,
                        inner -> {
                            for (var entry : value.properties()) {
                                named(inner, innerField, entry.getKey(), form, entry.getValue());
                            }
                        });
    }

    private void write(CodedOutputStream out, JsonNode object) throws IOException {
        for (var property : object.properties()) {
            String name = property.getKey();
            boolean extension = name.startsWith(EXTENSION);
            var member = members.get(extension ? EXTENSION : name);
            if (member == null) {
                throw new IllegalArgumentException("no field is known for the member " + name);
            }
            if (extension) {
                named(out, member.field, name, member.form, property.getValue());
            } else {
                member.form.write(out, member.field, property.getValue());
            }
        }
    }

    private static void named(
            CodedOutputStream out, int field, String name, FieldEncoder form, JsonNode value)
            throws IOException {
        wrap(
                out,
                field,
                inner -> {
                    inner.writeString(1, name);
                    form.write(inner, 2, value);
                });
    }

    private static void wrap(CodedOutputStream out, int field, BodyWriter content) throws IOException {
        out.writeByteArray(field, bytes(content));
    }

    private static byte[] bytes(BodyWriter content) {
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes, BUFFER);
        try {
            content.write(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
