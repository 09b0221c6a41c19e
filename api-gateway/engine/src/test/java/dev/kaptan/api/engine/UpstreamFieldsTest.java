package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.FieldMutations.RecordedResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes one field of a valid object at a time. {@code answers.tsv} records which fields
 * kube-apiserver 1.34.3 rejected, and why. {@code left-out.tsv} lists the cases in which Kaptan
 * differs, with the reason.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpstreamFieldsTest {

    private static final Path FILES = Path.of("src/test/resources/upstream-objects");

    private final TestServer cluster = new TestServer(KubernetesRelease.V1_34);

    @AfterAll
    void close() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> matchesUpstream() throws IOException {
        Map<String, List<RecordedResponse>> rows =
                lines("answers.tsv")
                        .map(RecordedResponse::read)
                        .collect(
                                Collectors.groupingBy(
                                        RecordedResponse::object,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        Map<String, ObjectNode> objects = objects();
        assertThat(objects.keySet()).isEqualTo(rows.keySet());
        Set<String> leftOut =
                lines("left-out.tsv")
                        .map(line -> line.substring(0, line.lastIndexOf('\t')))
                        .collect(Collectors.toSet());
        return objects.entrySet().stream()
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.getKey(),
                                () -> check(each.getValue(), rows.get(each.getKey()), leftOut)));
    }

    private static Stream<String> lines(String file) throws IOException {
        return Files.readAllLines(FILES.resolve(file)).stream()
                .filter(line -> !line.startsWith("#"));
    }

    private static Map<String, ObjectNode> objects() throws IOException {
        var objects = new LinkedHashMap<String, ObjectNode>();
        String text = Files.readString(FILES.resolve("objects.yaml"));
        for (String document : text.split("(?m)^---$")) {
            ObjectNode object = Yaml.parseObject(document.getBytes(UTF_8));
            objects.put(
                    object.path("kind").asString() + " " + Json.text(object, "metadata", "name"),
                    object);
        }
        return objects;
    }

    /** Also checks that the excluded cases still differ. */
    private void check(ObjectNode object, List<RecordedResponse> rows, Set<String> leftOut) {
        var wrong = new ArrayList<String>();
        var same = new HashSet<String>();
        var different = new HashSet<String>();
        for (RecordedResponse recordedResponse : rows) {
            String field = recordedResponse.object() + "\t" + recordedResponse.path();
            for (String change : recordedResponse.changes()) {
                String response =
                        response(FieldMutations.changed(object, recordedResponse.path(), change));
                boolean equal = response.equals(recordedResponse.response());
                (equal ? same : different).add(field);
                if (!equal && !leftOut.contains(field)) {
                    wrong.add(
                            "%s %s: upstream says %s, not %s"
                                    .formatted(
                                            recordedResponse.path(),
                                            change,
                                            recordedResponse.response(),
                                            response));
                }
            }
        }
        same.removeAll(different);
        same.retainAll(leftOut);
        assertThat(wrong).isEmpty();
        assertThat(same).as("left out for nothing").isEmpty();
    }

    private String response(ObjectNode object) {
        try {
            cluster.send(call("POST", FieldMutations.path(object), object.toString()));
            return "accepted";
        } catch (ApiException e) {
            assertThat(e.code()).as(e.getMessage()).isEqualTo(422);
            return e.status().details().causes().stream()
                    .map(cause -> cause.field() + ": " + cause.message().split(":", 2)[0])
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" | "));
        }
    }
}
