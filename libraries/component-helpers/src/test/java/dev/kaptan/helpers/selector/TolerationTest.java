package dev.kaptan.helpers.selector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.selector.Toleration.Operator;

import org.junit.jupiter.api.Test;

class TolerationTest {

    private static final Taint TAINT = new Taint("team", "blue", Taint.NO_SCHEDULE);

    @Test
    void equalRequiresTheSameValue() {
        assertThat(tolerates("team", Operator.EQUAL, "blue", "")).isTrue();
        assertThat(tolerates("team", Operator.EQUAL, "red", "")).isFalse();
    }

    @Test
    void existsMatchesAnyValue() {
        assertThat(tolerates("team", Operator.EXISTS, "", "")).isTrue();
        assertThat(tolerates("other", Operator.EXISTS, "", "")).isFalse();
    }

    @Test
    void existsWithAnEmptyKeyToleratesEverything() {
        assertThat(tolerates("", Operator.EXISTS, "", "")).isTrue();
    }

    @Test
    void aNamedEffectToleratesThatEffectOnly() {
        assertThat(tolerates("team", Operator.EXISTS, "", Taint.NO_SCHEDULE)).isTrue();
        assertThat(tolerates("team", Operator.EXISTS, "", Taint.NO_EXECUTE)).isFalse();
    }

    private static boolean tolerates(String key, Operator operator, String value, String effect) {
        return new Toleration(key, operator, value, effect).tolerates(TAINT);
    }
}
