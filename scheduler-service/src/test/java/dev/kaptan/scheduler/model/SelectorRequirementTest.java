package dev.kaptan.scheduler.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.helpers.selector.SelectorRequirement.Operator;
import dev.kaptan.scheduler.TestNodes;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

class SelectorRequirementTest {

    private static final Map<String, String> LABELS = Map.of("disk", "ssd", "cores", "8");

    @Test
    void inRequiresOneOfTheValues() {
        assertThat(matches("disk", Operator.IN, "hdd", "ssd")).isTrue();
        assertThat(matches("disk", Operator.IN, "hdd")).isFalse();
        assertThat(matches("gpu", Operator.IN, "ssd")).isFalse();
    }

    @Test
    void notInIsSatisfiedByAMissingLabel() {
        assertThat(matches("disk", Operator.NOT_IN, "ssd")).isFalse();
        assertThat(matches("disk", Operator.NOT_IN, "hdd")).isTrue();
        assertThat(matches("gpu", Operator.NOT_IN, "any")).isTrue();
    }

    @Test
    void existsChecksOnlyTheKey() {
        assertThat(matches("disk", Operator.EXISTS)).isTrue();
        assertThat(matches("gpu", Operator.EXISTS)).isFalse();
        assertThat(matches("gpu", Operator.DOES_NOT_EXIST)).isTrue();
        assertThat(matches("disk", Operator.DOES_NOT_EXIST)).isFalse();
    }

    @Test
    void greaterAndLessCompareIntegers() {
        assertThat(matches("cores", Operator.GT, "7")).isTrue();
        assertThat(matches("cores", Operator.GT, "8")).isFalse();
        assertThat(matches("cores", Operator.LT, "10")).isTrue();
        assertThat(matches("cores", Operator.LT, "8")).isFalse();
    }

    @Test
    void greaterAndLessNeverMatchANonInteger() {
        assertThat(matches("disk", Operator.GT, "7")).isFalse();
        assertThat(matches("disk", Operator.LT, "7")).isFalse();
        assertThat(matches("cores", Operator.GT, "many")).isFalse();
    }

    @Test
    void aTermWithoutConditionsMatchesNothing() {
        assertThat(new ParsedNodeSelectorTerm(List.of(), List.of()).matches(TestNodes.node("a")))
                .isFalse();
    }

    @Test
    void aTermCanMatchTheNodeName() {
        var named = new SelectorRequirement("metadata.name", Operator.IN, Set.of("a"));
        var term = new ParsedNodeSelectorTerm(List.of(), List.of(named));
        assertThat(term.matches(TestNodes.node("a"))).isTrue();
        assertThat(term.matches(TestNodes.node("b"))).isFalse();
    }

    private static boolean matches(String key, Operator operator, String... values) {
        return new SelectorRequirement(key, operator, Set.of(values)).matches(LABELS);
    }
}
