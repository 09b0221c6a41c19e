package dev.kaptan.api.model.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.time.GoTimestamps;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Encodes and decodes protobuf messages whose JSON form is a scalar or raw JSON, such as {@code
 * Time} and {@code IntOrString}.
 */
final class ScalarMessageCodec {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String META = "k8s.io.apimachinery.pkg.apis.meta.v1.";

    private static final String WHOLE_SECONDS = "2026-01-01T00:00:00Z";
    private static final long SECONDS_PER_DAY = 86_400;

    private ScalarMessageCodec() {}

    static boolean isScalar(String message) {
        return switch (message) {
            case META + "Time",
                    META + "MicroTime",
                    META + "FieldsV1",
                    "k8s.io.apimachinery.pkg.api.resource.Quantity",
                    "k8s.io.apimachinery.pkg.util.intstr.IntOrString",
                    "k8s.io.apimachinery.pkg.runtime.RawExtension",
                    "k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSON" ->
                    true;
            default -> false;
        };
    }

    /** Decodes the message to its JSON value, or returns null if it is empty. */
    static @Nullable JsonNode read(String message, byte[] bytes) throws IOException {
        var content = ScalarContent.read(bytes);
        return switch (message) {
            case META + "Time" ->
                    content.empty() ? null : JSON.stringNode(content.time().toString());
            case META + "MicroTime" ->
                    content.empty()
                            ? null
                            : JSON.stringNode(GoTimestamps.MICROS.format(content.time()));
            case "k8s.io.apimachinery.pkg.util.intstr.IntOrString" ->
                    content.first == 0
                            ? JSON.numberNode((int) content.second)
                            : JSON.stringNode(content.text());
            case "k8s.io.apimachinery.pkg.api.resource.Quantity" -> JSON.stringNode(content.text());
            default -> content.bytes.length == 0 ? null : Json.parse(content.bytes);
        };
    }

    /** Writes the value at the parser's current token. */
    static void write(String message, JsonParser json, byte[] source, ProtobufWireBuffer out) {
        switch (message) {
            case META + "Time", META + "MicroTime" -> {
                Instant time = time(json.getString());
                out.number(1, time.getEpochSecond());
                out.number(2, time.getNano());
            }
            case "k8s.io.apimachinery.pkg.util.intstr.IntOrString" -> {
                boolean text = json.currentToken() == JsonToken.VALUE_STRING;
                out.number(1, text ? 1 : 0);
                if (text) {
                    out.text(3, json.getString());
                } else {
                    out.number(2, json.getValueAsLong());
                }
            }
            case "k8s.io.apimachinery.pkg.api.resource.Quantity" -> out.text(1, json.getString());
            default -> text(json, source, out);
        }
    }

    /** Parses a timestamp, with a fast path for whole seconds in UTC. */
    private static Instant time(String text) {
        if (text.length() != WHOLE_SECONDS.length() || !text.endsWith("Z")) {
            return Instant.parse(text);
        }
        long day =
                LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10))
                        .toEpochDay();
        long second =
                number(text, 11, 13) * 3600L + number(text, 14, 16) * 60L + number(text, 17, 19);
        return Instant.ofEpochSecond(day * SECONDS_PER_DAY + second);
    }

    private static int number(String text, int from, int to) {
        return Integer.parseInt(text, from, to, 10);
    }

    /** Writes embedded JSON verbatim. */
    private static void text(JsonParser json, byte[] source, ProtobufWireBuffer out) {
        int start = (int) json.currentTokenLocation().getByteOffset();
        json.finishToken();
        json.skipChildren();
        int end = (int) json.currentLocation().getByteOffset();
        out.bytes(1, source, start, end - start);
    }

    /**
     * The decoded fields of a message such as {@code Time} or {@code IntOrString}.
     *
     * @param first field 1 if it is numeric: the seconds, or the type of an IntOrString
     * @param second field 2 if it is numeric: the nanoseconds, or the integer of an IntOrString
     */
    private record ScalarContent(long first, long second, byte[] bytes, boolean empty) {

        static ScalarContent read(byte[] message) throws IOException {
            var in = CodedInputStream.newInstance(message);
            long first = 0;
            long second = 0;
            byte[] bytes = {};
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                    bytes = in.readByteArray();
                } else if (WireFormat.getTagFieldNumber(tag) == 1) {
                    first = in.readInt64();
                } else {
                    second = in.readInt64();
                }
            }
            return new ScalarContent(first, second, bytes, message.length == 0);
        }

        Instant time() {
            return Instant.ofEpochSecond(first, second);
        }

        String text() {
            return new String(bytes, java.nio.charset.StandardCharsets.UTF_8);
        }
    }
}
