package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.jsonpath.JsonPath;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.PrinterColumn;
import dev.kaptan.api.model.kind.PrinterColumn.CellSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Produces the columns and cells of <a
 * href="https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables">Table</a>
 * output.
 */
public final class TableConverter {

    /** The Table columns for kinds that declare no columns of their own. */
    private static final List<PrinterColumn> DEFAULT_COLUMNS =
            List.of(
                    new PrinterColumn(
                            "Name",
                            "string",
                            "name",
                            "Name of the object",
                            0,
                            new CellSource.BuiltInPath(".metadata.name", null)),
                    new PrinterColumn(
                            "Age",
                            "string",
                            "",
                            "Time since creation",
                            0,
                            new CellSource.ComputedValue("age")));

    private static final ConcurrentHashMap<String, JsonPath> PATHS = new ConcurrentHashMap<>();

    private TableConverter() {}

    /** Returns the {@code columnDefinitions} of a kind. */
    public static ArrayNode columnDefinitions(Kind kind) {
        ArrayNode definitions = Json.array();
        for (PrinterColumn column : columns(kind)) {
            definitions
                    .addObject()
                    .put("name", column.name())
                    .put("type", column.type())
                    .put("format", column.format())
                    .put("description", column.description())
                    .put("priority", column.priority());
        }
        return definitions;
    }

    /**
     * Returns the cells of an object's row, one per column. As upstream, an IPAddress also has its
     * age, which has no column.
     */
    public static ArrayNode cells(Kind kind, ObjectNode object, Instant now) {
        ArrayNode cells = Json.array();
        for (PrinterColumn column : columns(kind)) {
            cells.add(cell(column, object, now));
        }
        if (kind.isTyped() && kind.kind().equals("IPAddress")) {
            cells.add(CellFunctionRegistry.named("age").of(object, now));
        }
        return cells;
    }

    private static List<PrinterColumn> columns(Kind kind) {
        return kind.columns().isEmpty() ? DEFAULT_COLUMNS : kind.columns();
    }

    private static JsonNode cell(PrinterColumn column, ObjectNode object, Instant now) {
        return switch (column.source()) {
            case CellSource.ComputedValue computed ->
                    CellFunctionRegistry.named(computed.function()).of(object, now);
            case CellSource.BuiltInPath path -> pathCell(path, object);
            case CellSource.CrdPath(JsonPath path) ->
                    AdditionalPrinterColumnCell.of(path, column.type(), object, now);
        };
    }

    private static JsonNode pathCell(CellSource.BuiltInPath path, ObjectNode object) {
        var compiled = PATHS.computeIfAbsent(path.jsonPath(), JsonPath::compile);
        var values = compiled.find(object);
        if (values.isEmpty() && path.fallback() != null) {
            return path.fallback();
        }
        boolean single = values.size() == 1 && values.getFirst().isValueNode();
        return single
                ? values.getFirst()
                : JsonNodeFactory.instance.stringNode(compiled.print(object));
    }
}
