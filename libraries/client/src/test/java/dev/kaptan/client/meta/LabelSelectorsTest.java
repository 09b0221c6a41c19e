package dev.kaptan.client.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;

import org.junit.jupiter.api.Test;

import java.util.Map;

class LabelSelectorsTest {
    private static LabelSelector expression(String operator, String... values) {
        return new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey("tier")
                .withOperator(operator)
                .withValues(values)
                .endMatchExpression()
                .build();
    }

    @Test
    void nullSelectsNothingAndEmptySelectsEverything() {
        assertThat(LabelSelectors.matches(null, Map.of())).isFalse();
        assertThat(LabelSelectors.matches(new LabelSelector(), null)).isTrue();
    }

    @Test
    void evaluatesExpressionsAsTheApiSpecifies() {
        var web = Map.of("tier", "web");
        assertThat(LabelSelectors.matches(expression("In", "web", "db"), web)).isTrue();
        assertThat(LabelSelectors.matches(expression("In", "db"), web)).isFalse();
        assertThat(LabelSelectors.matches(expression("NotIn", "db"), Map.of())).isTrue();
        assertThat(LabelSelectors.matches(expression("NotIn", "web"), web)).isFalse();
        assertThat(LabelSelectors.matches(expression("Exists"), web)).isTrue();
        assertThat(LabelSelectors.matches(expression("DoesNotExist"), web)).isFalse();
    }

    @Test
    void allPairsMustMatch() {
        var selector =
                new LabelSelectorBuilder().addToMatchLabels(Map.of("a", "1", "b", "2")).build();
        assertThat(LabelSelectors.matches(selector, Map.of("a", "1", "b", "2", "c", "3"))).isTrue();
        assertThat(LabelSelectors.matches(selector, Map.of("a", "1"))).isFalse();
    }

    @Test
    void namesAnUnknownOperatorInTheError() {
        assertThatThrownBy(
                        () -> LabelSelectors.matches(expression("Like", "w"), Map.of("tier", "w")))
                .hasMessageContaining("'Like'");
    }
}
