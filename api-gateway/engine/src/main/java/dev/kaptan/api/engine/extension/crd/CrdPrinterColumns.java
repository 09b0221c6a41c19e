package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.jsonpath.JsonPath;
import dev.kaptan.api.model.kind.PrinterColumn;
import dev.kaptan.api.model.kind.PrinterColumn.CellSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds the table columns of a CRD version: the name, followed by {@code
 * additionalPrinterColumns}.
 */
final class CrdPrinterColumns {

    private static final PrinterColumn NAME =
            new PrinterColumn(
                    "Name",
                    "string",
                    "name",
                    "Name of the object",
                    0,
                    new CellSource.BuiltInPath(".metadata.name", null));

    private static final PrinterColumn AGE =
            new PrinterColumn(
                    "Age",
                    "date",
                    "",
                    "Time since creation",
                    0,
                    new CellSource.CrdPath(JsonPath.compile(".metadata.creationTimestamp")));

    private CrdPrinterColumns() {}

    /** Returns a version's columns. As in upstream, any invalid path leaves only the name. */
    static List<PrinterColumn> of(ObjectNode version) {
        List<ObjectNode> additional = Json.objectsAt(version, "additionalPrinterColumns");
        if (additional.isEmpty()) {
            return List.of(NAME, AGE);
        }
        try {
            var columns = new ArrayList<>(List.of(NAME));
            additional.forEach(each -> columns.add(column(each)));
            return columns;
        } catch (IllegalArgumentException malformedPath) {
            return List.of(NAME);
        }
    }

    private static PrinterColumn column(ObjectNode json) {
        String path = json.path("jsonPath").asString("");
        return new PrinterColumn(
                json.path("name").asString(""),
                json.path("type").asString(""),
                json.path("format").asString(""),
                json.path("description")
                        .asString(
                                "Custom resource definition column (in JSONPath format): " + path),
                json.path("priority").asInt(0),
                new CellSource.CrdPath(JsonPath.compile(path)));
    }
}
