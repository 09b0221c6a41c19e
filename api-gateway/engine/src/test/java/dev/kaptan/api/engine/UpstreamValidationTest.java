package dev.kaptan.api.engine;

import dev.kaptan.api.engine.FieldMutations.RecordedResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.status.ApiException;
import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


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
 * Valid objects of which one field at a time was changed, and what a real kube-apiserver answered.
 * Each pair of files, {@code NAME.yaml} with the objects and {@code NAME.tsv} with the answers, is
 * read. The texts leave out examples and values that are structures, and sort what is supported.
 * Rows that Kaptan answers otherwise on purpose are comments below their reason.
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

    private final TestServer cluster = new TestServer();

    /** An object and the changes of it that upstream was asked about. */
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
        String answers = objects.getFileName().toString().replace(".yaml", ".tsv");
        try {
            List<RecordedResponse> rows =
                    Files.readAllLines(objects.resolveSibling(answers)).stream()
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
        List<RecordedResponse> rows = all.stream().filter(row -> row.object().equals(object)).toList();
        assertThat(rows).as(object).isNotEmpty();
        return rows;
    }

    private static String title(ObjectNode object) {
        return Json.text(object, "kind") + " " + Json.text(object, "metadata", "name");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void answersAsUpstream(ValidationCase asked) {
        var expected = new ArrayList<String>();
        var answers = new ArrayList<String>();
        for (RecordedResponse row : asked.rows()) {
            for (String change : row.changes()) {
                String title = row.path() + " " + change + " => ";
                expected.add(title + row.answer());
                answers.add(
                        title + answer(FieldMutations.changed(asked.object(), row.path(), change)));
            }
        }
        assertThat(answer(asked.object())).isEqualTo("accepted");
        assertThat(answers).containsExactlyElementsOf(expected);
    }

    private String answer(ObjectNode object) {
        try {
            cluster.send(call("POST", FieldMutations.path(object), object.toString()));
            return "accepted";
        } catch (ApiException e) {
            return e.code() == 422 ? causes(e) : e.code() + " " + brief(e.getMessage());
        }
    }

    private static String causes(ApiException refusal) {
        return refusal.status().details().causes().stream()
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
