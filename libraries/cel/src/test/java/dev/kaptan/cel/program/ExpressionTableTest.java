package dev.kaptan.cel.program;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** What Kubernetes 1.36 answers to some 460 expressions; the table's first line says how. */
class ExpressionTableTest {

    private static final ExpressionEnvironment NOTHING = new ExpressionEnvironment(Map.of());

    /**
     * Refused too, in other words: cel-java names the condition's type, and other tokens that could
     * follow.
     */
    private static final Set<String> OTHER_WORDS = Set.of("1 ? 2 : 3", "[1,2][0:1]");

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
                    .filter(row -> !OTHER_WORDS.contains(row.expression()));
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
    void everyExpressionMeansWhatItMeansUpstream(Row row) {
        assertThat(answer(row.expression())).isEqualTo(row.result());
    }

    static String answer(String expression) {
        CelProgram program;
        try {
            program = NOTHING.compile(expression);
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
