package dev.kaptan.api.model.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.BodyFormat;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;

import io.kubernetes.client.proto.Runtime;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tests against objects of 50 kinds that a kube-apiserver returned as both JSON and protobuf. */
class UpstreamProtobufTest {

    /** The official Java client has no protobuf messages for this group. */
    private static final String NOT_PUBLISHED = "apiregistration.k8s.io";

    private static final String MODELS = "io.kubernetes.client.proto.";

    @TestFactory
    Stream<DynamicTest> decodesTheSameObjectFromBothEncodings() {
        return responses(
                kind -> true,
                (kind, response) ->
                        assertThat(decoded(kind, protobuf(response), BodyFormat.PROTOBUF))
                                .isEqualTo(decoded(kind, json(response), BodyFormat.JSON)));
    }

    @TestFactory
    Stream<DynamicTest> encodingMatchesUpstreamsWhenReadByTheOfficialJavaClient() {
        return responses(
                kind -> !kind.group().equals(NOT_PUBLISHED),
                (kind, response) -> {
                    var form =
                            new ProtobufEncoder(kind.apiVersion(), kind.kind(), kind.definition());
                    byte[] written = form.encodeObject(json(response));
                    Descriptor type = official(kind);
                    assertThat(withoutZeros(contents(written, type)))
                            .isEqualTo(withoutZeros(contents(protobuf(response), type)));
                });
    }

    private static Stream<DynamicTest> responses(
            Predicate<Kind> checked, BiConsumer<Kind, JsonNode> check) {
        return Json.parse(UpstreamFixtures.bytes("protobuf.json"))
                .path("answers")
                .valueStream()
                .flatMap(response -> {
                    JsonNode json = response.path("json");
                    Kind kind =
                            BuiltInKinds.kinds()
                                    .byApiVersion(
                                            json.path("apiVersion").asString(),
                                            json.path("kind").asString());
                    return kind == null || !checked.test(kind)
                            ? Stream.empty()
                            : Stream.of(
                                    DynamicTest.dynamicTest(
                                            response.path("path").asString(),
                                            () -> check.accept(kind, response)));
                });
    }

    private static byte[] json(JsonNode response) {
        return Json.bytes(response.path("json"));
    }

    private static byte[] protobuf(JsonNode response) {
        return Base64.getDecoder().decode(response.path("protobuf").asString());
    }

    private static JsonNode decoded(Kind kind, byte[] body, BodyFormat format) {
        return UpstreamFixtures.normalizeForProtobuf(
                ObjectDecoder.decode(kind, body, format, FieldValidation.STRICT).object());
    }

    private static Descriptor official(Kind kind) {
        String[] parts = kind.definition().split("\\.");
        String group = parts[parts.length - 3];
        String file =
                kind.definition().contains(".meta.")
                        ? "Meta"
                        : "V" + parts[parts.length - 2].substring(1) + suffix(group);
        try {
            var all =
                    (FileDescriptor)
                            Class.forName(MODELS + file).getMethod("getDescriptor").invoke(null);
            return all.findMessageTypeByName(kind.kind());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static String suffix(String group) {
        return group.equals("core")
                ? ""
                : Character.toUpperCase(group.charAt(0)) + group.substring(1);
    }

    private static Message contents(byte[] envelope, Descriptor type) {
        try {
            byte[] unknown = Arrays.copyOfRange(envelope, 4, envelope.length);
            return DynamicMessage.parseFrom(type, Runtime.Unknown.parseFrom(unknown).getRaw());
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Go encodes non-pointer fields even if they are zero, which carries no information. */
    private static Message withoutZeros(Message message) {
        Message.Builder kept = message.newBuilderForType();
        message.getAllFields()
                .forEach((field, value) -> {
                    if (field.isRepeated()) {
                        ((List<?>) value)
                                .forEach(each -> kept.addRepeatedField(field, withoutZeros(each)));
                    } else if (!isZero(field, withoutZeros(value))) {
                        kept.setField(field, withoutZeros(value));
                    }
                });
        return kept.build();
    }

    private static Object withoutZeros(Object value) {
        return value instanceof Message message ? withoutZeros(message) : value;
    }

    private static boolean isZero(FieldDescriptor field, Object value) {
        return value instanceof Message message
                ? message.getAllFields().isEmpty()
                : value.equals(field.getDefaultValue());
    }
}
