package dev.kaptan.api.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.jsonpath.JsonPath;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Tests the cells of custom resources against upstream's Table output. */
class AdditionalPrinterColumnCellTest {

    private record Column(String type, String path) {}

    /** The columns as described in the first field of the fixture. */
    private static final List<Column> COLUMNS =
            List.of(
                    new Column("integer", ".spec.i"),
                    new Column("number", ".spec.n"),
                    new Column("string", ".spec.s"),
                    new Column("boolean", ".spec.b"),
                    new Column("date", ".spec.t"),
                    new Column("string", ".spec.s"),
                    new Column("string", ".spec.l[?(@.type==\"Ready\")].status"),
                    new Column("string", ".spec.l[*].status"),
                    new Column("string", ".spec.l[0].status"),
                    new Column("string", ".spec.o"),
                    new Column("string", ".spec.a"),
                    new Column("string", ".spec.i"),
                    new Column("integer", ".spec.s"),
                    new Column("string", ".metadata.labels.a\\.b/c"));

    /** The time of the recorded requests, derived from the row with an age of 90 seconds. */
    private static final Instant NOW = Instant.parse("2026-12-17T18:06:09Z");

    @TestFactory
    Stream<DynamicTest> matchesUpstreamsCells() {
        return UpstreamFixtures.cases("crd-table.json")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.path("cells").path(0).asString(), () -> check(row)));
    }

    private static void check(JsonNode row) {
        ObjectNode object = Json.object();
        object.set("spec", row.path("spec"));
        if (row.path("cells").path(14).asString("").equals("dot")) {
            Json.ensureObject(object, "metadata", "labels").put("a.b/c", "dot");
        }
        for (int i = 0; i < COLUMNS.size(); i++) {
            Column column = COLUMNS.get(i);
            JsonNode cell =
                    AdditionalPrinterColumnCell.of(
                            JsonPath.compile(column.path()), column.type(), object, NOW);
            JsonNode expected = row.path("cells").path(i + 1);
            assertThat(cell.equals(BY_VALUE, expected))
                    .as("%s: %s, not %s", column.path(), expected, cell)
                    .isTrue();
        }
    }

    private static final Comparator<JsonNode> BY_VALUE =
            (one, other) ->
                    one.isNumber() && other.isNumber()
                            ? one.decimalValue().compareTo(other.decimalValue())
                            : one.equals(other) ? 0 : 1;
}
