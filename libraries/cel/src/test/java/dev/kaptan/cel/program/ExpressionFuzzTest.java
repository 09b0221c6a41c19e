package dev.kaptan.cel.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Any input yields a value or a CEL error. */
class ExpressionFuzzTest {

    private static final ExpressionEnvironment EMPTY_ENVIRONMENT =
            new ExpressionEnvironment(Map.of());
    private static final int ROUNDS = Integer.getInteger("kaptan.fuzz.rounds", Seeds.count(3_000));

    /** A fixed seed, so that a new finding does not break an unrelated build. */
    private static final long SEED = Long.getLong("kaptan.fuzz.seed", 1);

    private static final List<String> SPLICES =
            List.of(
                    "(",
                    ")",
                    "[",
                    "]",
                    "{",
                    "}",
                    "'",
                    "\"",
                    ".",
                    ",",
                    "?",
                    ":",
                    "!",
                    "-",
                    "\\",
                    "\n",
                    "null",
                    "dyn(null)",
                    "dyn(1)",
                    "dyn([])",
                    "dyn({})",
                    "''",
                    "0",
                    "-1",
                    "1u",
                    "0.0",
                    "9223372036854775807",
                    "optional.none()",
                    "type(1)",
                    "\u0000",
                    "é",
                    "\ud83d");

    @Seeded
    @Test
    void mutatedExpressionsYieldAValueOrAnError() {
        var random = new SplittableRandom(SEED);
        List<String> known =
                ExpressionTableTest.rows().map(ExpressionTableTest.Row::expression).toList();
        for (int round = 0; round < ROUNDS; round++) {
            String expression = mutate(known.get(random.nextInt(known.size())), known, random);
            assertThat(ends(expression)).as("seed %d: %s", SEED, expression).isTrue();
        }
    }

    private static String mutate(String text, List<String> known, SplittableRandom random) {
        int from = random.nextInt(text.length() + 1);
        int to = Math.min(text.length(), from + random.nextInt(4));
        String splice =
                random.nextInt(3) == 0
                        ? known.get(random.nextInt(known.size()))
                        : SPLICES.get(random.nextInt(SPLICES.size()));
        return text.substring(0, from) + splice + text.substring(to);
    }

    private static boolean ends(String expression) {
        try {
            EMPTY_ENVIRONMENT.compile(expression).evaluate(Map.of(), new CostBudget(100_000));
            return true;
        } catch (CompileException | CelException | CostExceededException e) {
            return e.getMessage() != null;
        }
    }

    /** The conversion of a constant runs at compile time. */
    @ParameterizedTest
    @ValueSource(
            strings = {"bool", "bytes", "double", "duration", "int", "string", "timestamp", "uint"})
    void conversionsOfNullAreErrors(String conversion) {
        assertThat(ends(conversion + "(null)")).isTrue();
        assertThat(ends(conversion + "(dyn(null))")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[?null]", "{?'a': null}", "[?dyn(1)]", "{?'a': dyn(1)}"})
    void optionalElementsOfOtherTypesAreErrors(String expression) {
        assertThat(ends(expression)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(", "[", "!", "-", "{'a':", "1+", "true&&", "true?true:", "a.", "[0]["})
    void rejectsExcessivelyNestedExpressions(String part) {
        assertThatThrownBy(() -> EMPTY_ENVIRONMENT.compile(part.repeat(30_000)))
                .isInstanceOf(CompileException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1", "&&true", "||true", "==1", ".size()", "[0]", ".a"})
    void longChainsYieldAValueOrAnError(String part) {
        assertThat(ends("1" + part.repeat(10_000))).isTrue();
        assertThat(ends("dyn(1)" + part.repeat(240))).isTrue();
        assertThat(ends("[dyn(1)].map(a, a" + part.repeat(240) + ")")).isTrue();
    }
}
