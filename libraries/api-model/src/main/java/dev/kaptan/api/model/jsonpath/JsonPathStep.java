package dev.kaptan.api.model.jsonpath;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.Stream;

/** One step of a JSONPath, which selects values nested in a value. */
sealed interface JsonPathStep {

    Stream<JsonNode> select(JsonNode node);

    record Field(String name) implements JsonPathStep {
        @Override
        public Stream<JsonNode> select(JsonNode node) {
            JsonNode value = node.get(name);
            return value == null ? Stream.empty() : Stream.of(value);
        }
    }

    record Index(int index) implements JsonPathStep {
        @Override
        public Stream<JsonNode> select(JsonNode node) {
            JsonNode value =
                    node.isArray() ? node.get(index < 0 ? node.size() + index : index) : null;
            return value == null ? Stream.empty() : Stream.of(value);
        }
    }

    /** Selects all elements of an array or all values of an object. */
    record Wildcard() implements JsonPathStep {
        @Override
        public Stream<JsonNode> select(JsonNode node) {
            return node.valueStream();
        }
    }

    /** Selects a value and all values nested in it ({@code ..}). */
    record Descendants() implements JsonPathStep {
        @Override
        public Stream<JsonNode> select(JsonNode node) {
            return Stream.concat(Stream.of(node), node.valueStream().flatMap(this::select));
        }
    }

    /**
     * A {@code [?(...)]} filter. Selects the elements whose value at {@code path} satisfies the
     * comparison, or merely exists if there is no operator.
     */
    record Filter(List<JsonPathStep> path, String operator, @Nullable JsonNode expected)
            implements JsonPathStep {
        @Override
        public Stream<JsonNode> select(JsonNode node) {
            return node.valueStream().filter(this::matches);
        }

        private boolean matches(JsonNode element) {
            List<JsonNode> found = List.of(element);
            for (JsonPathStep step : path) {
                found =
                        found.stream()
                                .flatMap(step::select)
                                .filter(node -> !node.isNull())
                                .toList();
            }
            return found.stream().anyMatch(this::compares);
        }

        private boolean compares(JsonNode value) {
            if (expected == null) {
                return true;
            }
            int order = order(value, expected);
            return switch (operator) {
                case "==" -> order == 0;
                case "!=" -> order != 0;
                case "<" -> order < 0;
                case "<=" -> order <= 0;
                case ">" -> order > 0;
                default -> order >= 0;
            };
        }

        private static int order(JsonNode value, JsonNode expected) {
            return value.isNumber() && expected.isNumber()
                    ? value.decimalValue().compareTo(expected.decimalValue())
                    : value.asString("").compareTo(expected.asString(""));
        }
    }
}
