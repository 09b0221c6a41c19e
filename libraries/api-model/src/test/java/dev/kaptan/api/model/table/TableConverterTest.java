package dev.kaptan.api.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.GoldenFiles;
import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Tests the rows of the objects in {@code src/test/resources/table}, which represent kubectl's
 * output.
 */
class TableConverterTest {

    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");
    private static final Path INPUT = Path.of("src/test/resources/table");

    @TestFactory
    Stream<DynamicTest> matchesKubectlsOutput() throws IOException {
        List<Path> files;
        try (var list = Files.list(INPUT)) {
            files = list.sorted().toList();
        }
        return files.stream()
                .map(file ->
                        DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
    }

    private static void check(Path file) throws IOException {
        var rows = new StringJoiner("\n");
        Kind last = null;
        for (String document : Files.readString(file).split("(?m)^---$")) {
            ObjectNode object = SampleObjects.tree(document);
            Kind kind = SampleObjects.kindOf(object);
            if (kind != last) {
                rows.add(header(kind));
                last = kind;
            }
            rows.add(line(TableConverter.cells(kind, object, NOW)));
        }
        String name = file.getFileName().toString().replace(".yaml", ".txt");
        GoldenFiles.check("table/" + name, rows.toString());
    }

    private static String header(Kind kind) {
        return TableConverter.columnDefinitions(kind)
                .valueStream()
                .map(column ->
                        column.path("name").asString()
                                + (column.path("priority").asInt() > 0 ? "*" : ""))
                .reduce((a, b) -> a + " | " + b)
                .orElseThrow();
    }

    private static String line(JsonNode cells) {
        return cells.valueStream()
                .map(cell -> cell.asString(""))
                .reduce((a, b) -> a + " | " + b)
                .orElseThrow();
    }

    @Test
    void everyKindHasACellPerColumnEvenForAnEmptyObject() {
        for (Kind kind : BuiltInKinds.kinds().all()) {
            assertThat(TableConverter.cells(kind, Json.object(), NOW).size())
                    .as(kind.kind())
                    .isEqualTo(
                            TableConverter.columnDefinitions(kind).size()
                                    + (kind.kind().equals("IPAddress") ? 1 : 0));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2026-01-01T23:59:59Z,1s",
        "2026-01-01T23:58:01Z,119s",
        "2026-01-01T23:58:00Z,2m",
        "2026-01-01T23:54:30Z,5m30s",
        "2026-01-01T23:30:00Z,30m",
        "2026-01-01T20:30:00Z,3h30m",
        "2026-01-01T14:30:00Z,9h",
        "2025-12-31T14:00:00Z,34h",
        "2025-12-29T12:00:00Z,3d12h",
        "2025-12-01T00:00:00Z,32d",
        "2023-12-01T00:00:00Z,2y33d",
        "2010-01-01T00:00:00Z,16y",
        "2026-01-02T00:00:01Z,0s",
        "2026-01-02T01:00:00Z,<invalid>",
        "'',<unknown>",
    })
    void agesHaveTwoUnitsAtMost(String timestamp, String expected) {
        assertThat(HumanDuration.since(timestamp, NOW)).isEqualTo(expected);
    }

    @TestFactory
    Stream<DynamicTest> formatsAgesLikeUpstream() {
        return UpstreamFixtures.rows("human-duration.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.getFirst() + " s",
                                () -> {
                                    var seconds = new BigDecimal(row.getFirst());
                                    var duration =
                                            Duration.ofMillis(
                                                    seconds.movePointRight(3).longValue());
                                    assertThat(HumanDuration.format(duration))
                                            .isEqualTo(row.get(1));
                                }));
    }
}
