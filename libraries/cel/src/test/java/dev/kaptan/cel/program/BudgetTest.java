package dev.kaptan.cel.program;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

/** Short expressions that would be expensive to evaluate. */
class BudgetTest {

    private static final long PER_CALL_LIMIT = 1_000_000;
    private static final String MANY = "lists.range(100000)";

    @ParameterizedTest
    @ValueSource(
            strings = {
                MANY + ".all(a, " + MANY + ".all(b, a < 0 || b >= 0))",
                MANY + ".map(a, " + MANY + ").size()",
                MANY
                        + ".map(a, 'a').join('aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa').replace('',"
                        + " 'aaaaaaaaaaaaa')",
                "["
                        + MANY
                        + "].map(a, a + a).map(a, a + a).map(a, a + a).map(a, a + a).map(a, a + a)"
                        + ".map(a, a + a).map(a, a + a).map(a, a + a).map(a, a + a).map(a, a + a)"
                        + ".map(a, a + a).size()",
                MANY + ".map(a, [a]).distinct().size()",
                "sets.equivalent(" + MANY + ", " + MANY + ")",
                MANY + ".exists(a, " + MANY + " != " + MANY + ")"
            })
    void abortsBeforeOccupyingAThreadForLong(String expression) throws CompileException {
        CelProgram program = new ExpressionEnvironment(Map.of()).compile(expression);

        assertThatThrownBy(() -> program.evaluate(Map.of(), new CostBudget(PER_CALL_LIMIT)))
                .isInstanceOf(CostExceededException.class);
    }
}
