package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.jsonpath.JsonPath;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

/**
 * A column of a kind's Table output.
 *
 * @param type {@code string}, {@code integer}, {@code number}, {@code boolean} or {@code date}
 * @param format the OpenAPI format, or {@code name} for the column that identifies the row
 * @param priority 0 to always show the column, 1 to show it only in wide output
 */
public record PrinterColumn(
        String name,
        String type,
        String format,
        String description,
        int priority,
        CellSource source) {

    /** The source of a cell's value. */
    public sealed interface CellSource {
        /**
         * A JSONPath such as {@code .spec.replicas}, with an optional fallback that is shown if the
         * path matches nothing.
         */
        record BuiltInPath(String jsonPath, @Nullable JsonNode fallback) implements CellSource {}

        /**
         * A JSONPath from a CustomResourceDefinition. The column's type determines how the value is
         * shown.
         */
        record CrdPath(JsonPath path) implements CellSource {}

        /** A value computed by a Java function that is registered under this name. */
        record ComputedValue(String function) implements CellSource {}
    }
}
