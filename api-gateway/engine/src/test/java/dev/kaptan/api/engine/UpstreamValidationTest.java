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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes one field of a valid object at a time and compares the result with a real
 * kube-apiserver's. Reads each pair of {@code NAME.yaml} (objects) and {@code NAME.tsv}
 * (responses). The messages omit examples and structured values, and sort the supported values.
 * Rows in which Kaptan deliberately differs are commented out below their reason.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpstreamValidationTest {

    private static final Path FILES = Path.of("src/test/resources/upstream-fields");
    private static final Pattern LONG_NAME = Pattern.compile("a{60,}");
    private static final Pattern EXAMPLES =
            Pattern.compile(" \\(e\\.g\\. .*?regex used for validation is '.*?'\\)");
    private static final Pattern STRUCTURE =
            Pattern.compile("value: (\\{.*\\}|\\[.*\\]|null)(?=: |$)");

    /** Upstream's newer releases count the bytes of keys and values. */
    private static final String BYTES = "(must be no more than [0-9]+) bytes";

    private static final String SUPPORTED = "supported values: ";

    private final TestServer cluster = new TestServer(KubernetesRelease.V1_34);

    /** An object and the changes to it that were recorded against upstream. */
    record ValidationCase(ObjectNode object, List<RecordedResponse> rows) {
        @Override
        public String toString() {
            return title(object);
        }
    }

    @BeforeAll
    void account() {
        cluster.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\":{\"name\":\"default\"}}");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    static Stream<ValidationCase> cases() throws IOException {
        try (Stream<Path> files = Files.list(FILES)) {
            return files
                    .filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .flatMap(UpstreamValidationTest::cases)
                    .toList()
                    .stream();
        }
    }

    private static Stream<ValidationCase> cases(Path objects) {
        String responses = objects.getFileName().toString().replace(".yaml", ".tsv");
        try {
            List<RecordedResponse> rows =
                    Files.readAllLines(objects.resolveSibling(responses)).stream()
                            .filter(line -> !line.startsWith("#"))
                            .map(RecordedResponse::read)
                            .toList();
            return Arrays.stream(Files.readString(objects).split("(?m)^---$"))
                    .map(text -> Yaml.parseObject(text.getBytes(UTF_8)))
                    .map(object -> new ValidationCase(object, rows(rows, title(object))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<RecordedResponse> rows(List<RecordedResponse> all, String object) {
        List<RecordedResponse> rows =
                all.stream()
                        .filter(recordedResponse -> recordedResponse.object().equals(object))
                        .toList();
        assertThat(rows).as(object).isNotEmpty();
        return rows;
    }

    private static String title(ObjectNode object) {
        return Json.text(object, "kind") + " " + Json.text(object, "metadata", "name");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void matchesUpstream(ValidationCase requested) {
        var expected = new ArrayList<String>();
        var responses = new ArrayList<String>();
        for (RecordedResponse recordedResponse : requested.rows()) {
            for (String change : recordedResponse.changes()) {
                String title = recordedResponse.path() + " " + change + " => ";
                expected.add(title + recordedResponse.response());
                responses.add(
                        title
                                + response(
                                        FieldMutations.changed(
                                                requested.object(),
                                                recordedResponse.path(),
                                                change)));
            }
        }
        assertThat(response(requested.object())).isEqualTo("accepted");
        assertThat(responses).containsExactlyElementsOf(expected);
    }

    private String response(ObjectNode object) {
        try {
            cluster.send(call("POST", FieldMutations.path(object), object.toString()));
            return "accepted";
        } catch (ApiException e) {
            return e.code() == 422 ? causes(e) : e.code() + " " + brief(e.getMessage());
        }
    }

    private static String causes(ApiException rejection) {
        return rejection.status().details().causes().stream()
                .map(cause -> brief(cause.field() + ": " + cause.message()))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" | "))
                .replace("\n", "\\n");
    }

    private static String brief(String text) {
        String shorter = LONG_NAME.matcher(text).replaceAll(found -> "a*" + found.group().length());
        String plain = EXAMPLES.matcher(shorter).replaceAll("").replaceAll(BYTES, "$1 characters");
        String brief = STRUCTURE.matcher(plain).replaceAll("value: ...");
        int values = brief.indexOf(SUPPORTED);
        if (values < 0) {
            return brief;
        }
        int start = values + SUPPORTED.length();
        return brief.substring(0, start)
                + Arrays.stream(brief.substring(start).split(", "))
                        .sorted()
                        .collect(Collectors.joining(", "));
    }
}
