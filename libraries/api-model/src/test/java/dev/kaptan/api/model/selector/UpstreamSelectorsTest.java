package dev.kaptan.api.model.selector;

import dev.kaptan.api.model.UpstreamFixtures;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What upstream's parsers make of selectors, and how they refuse them. */
class UpstreamSelectorsTest {

    @TestFactory
    Stream<DynamicTest> readsLabelSelectors() {
        return tests("label-selector.tsv", text -> LabelSelector.parse(text).toString());
    }

    @TestFactory
    Stream<DynamicTest> readsFieldSelectors() {
        return tests(
                "field-selector.tsv",
                text ->
                        FieldSelector.parse(text).requirements().stream()
                                .map(FieldSelector.Requirement::toString)
                                .collect(Collectors.joining(",")));
    }

    private static Stream<DynamicTest> tests(String table, UnaryOperator<String> parser) {
        return UpstreamFixtures.rows(table)
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.getFirst() + "'",
                                () ->
                                        assertThat(answer(row.getFirst(), parser))
                                                .isEqualTo(expected(row.getLast()))));
    }

    /** Upstream remembers whether a selector had one sign of equality or two; ours has one. */
    private static String expected(String text) {
        return text.startsWith("error") ? text : text.replace("==", "=");
    }

    private static String answer(String text, UnaryOperator<String> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException refused) {
            return "error: " + refused.getMessage();
        }
    }
}
