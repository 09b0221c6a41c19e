package dev.kaptan.cel.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares about 460 expressions with the results of Kubernetes 1.36. The table's first line says
 * how they were recorded.
 */
class ExpressionTableTest {

    private static final ExpressionEnvironment EMPTY_ENVIRONMENT =
            new ExpressionEnvironment(Map.of());

    /**
     * Also rejected, but with a different message: cel-java names the condition's type and lists
     * other expected tokens.
     */
    private static final Set<String> DIFFERENT_MESSAGES = Set.of("1 ? 2 : 3", "[1,2][0:1]");

    record Row(String expression, String result) {}

    static Stream<Row> rows() {
        try (var table = ExpressionTableTest.class.getResourceAsStream("/truth/cel.tsv")) {
            String text =
                    new String(
                            Objects.requireNonNull(table).readAllBytes(), StandardCharsets.UTF_8);
            return text.lines()
                    .skip(2)
                    .map(line -> line.split("\t"))
                    .map(cells -> new Row(unescaped(cells[0]), unescaped(cells[1])))
                    .filter(row -> !DIFFERENT_MESSAGES.contains(row.expression()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String unescaped(String cell) {
        var text = new StringBuilder();
        for (int index = 0; index < cell.length(); index++) {
            char unit = cell.charAt(index);
            if (unit == '\\') {
                unit = cell.charAt(++index);
                unit = unit == 'n' ? '\n' : unit == 't' ? '\t' : unit == 'r' ? '\r' : unit;
            }
            text.append(unit);
        }
        return text.toString();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void everyExpressionEvaluatesAsUpstream(Row row) {
        assertThat(evaluate(row.expression())).isEqualTo(row.result());
    }

    static String evaluate(String expression) {
        CelProgram program;
        try {
            program = EMPTY_ENVIRONMENT.compile(expression);
        } catch (CompileException e) {
            return String.valueOf(e.getMessage())
                    .replace("compilation failed: ", "compile error: ")
                    .replace("program instantiation failed: ", "program error: ");
        }
        try {
            Object value = program.evaluate(Map.of(), new CostBudget(1_000_000));
            return program.resultType() + " => " + ReferenceValueFormat.of(value);
        } catch (CelException e) {
            return program.resultType() + " => error: " + e.getMessage();
        }
    }
}
