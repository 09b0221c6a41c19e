package dev.kaptan.api.model.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.BodyFormat;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Round-trips upstream's fixtures of Kubernetes 1.37, in which every field is set. */
class ApiFixturesTest {

    @AutoClose private final FileSystem fixtures;

    ApiFixturesTest() throws IOException {
        fixtures = FileSystems.newFileSystem(Path.of("src/test/resources/api-fixtures/1.37.zip"));
    }

    @TestFactory
    Stream<DynamicTest> everyFieldSurvivesJsonAndProtobuf() {
        return BuiltInKinds.kinds(KubernetesRelease.V1_37).all().stream()
                .filter(kind -> Files.exists(file(kind, "json")))
                .map(kind ->
                        DynamicTest.dynamicTest(
                                kind.apiVersion() + " " + kind.kind(), () -> check(kind)));
    }

    private Path file(Kind kind, String extension) {
        return fixtures.getPath(
                String.join(
                        ".",
                        kind.group().isEmpty() ? "core" : kind.group(),
                        kind.version(),
                        kind.kind(),
                        extension));
    }

    private void check(Kind kind) throws IOException {
        byte[] json = Files.readAllBytes(file(kind, "json"));
        JsonNode expected = UpstreamFixtures.normalizeForProtobuf(Json.parse(json));
        byte[] encoded =
                new ProtobufEncoder(kind.apiVersion(), kind.kind(), kind.definition())
                        .encodeObject(json);

        assertThat(decode(kind, json, BodyFormat.JSON)).as("JSON").isEqualTo(expected);
        assertThat(decode(kind, Files.readAllBytes(file(kind, "pb")), BodyFormat.PROTOBUF))
                .as("upstream's protobuf")
                .isEqualTo(expected);
        assertThat(decode(kind, encoded, BodyFormat.PROTOBUF))
                .as("our protobuf")
                .isEqualTo(expected);
    }

    private static JsonNode decode(Kind kind, byte[] body, BodyFormat format) {
        return UpstreamFixtures.normalizeForProtobuf(
                ObjectDecoder.decode(kind, body, format, FieldValidation.STRICT).object());
    }
}
