package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The {@code matchConditions} of a policy or webhook (KEP-3716), all of which must be true. */
public final class MatchConditions {

    private record MatchCondition(String expression, @Nullable CelProgram program) {}

    private final List<MatchCondition> conditions;

    private MatchConditions(List<MatchCondition> conditions) {
        this.conditions = List.copyOf(conditions);
    }

    /**
     * Compiles the match conditions.
     *
     * @param owner the object that has the {@code matchConditions} field
     */
    public static MatchConditions read(Field owner, ExpressionEnvironment environment) {
        var conditions = new ArrayList<MatchCondition>();
        for (Field condition : owner.get("matchConditions").items()) {
            Field expression = condition.get("expression");
            conditions.add(
                    new MatchCondition(
                            expression.text(),
                            AdmissionCelCompiler.compileBoolean(environment, expression)));
        }
        return new MatchConditions(conditions);
    }

    public boolean isEmpty() {
        return conditions.isEmpty();
    }

    /**
     * Returns whether all conditions are true. A false condition takes precedence over evaluation
     * errors.
     *
     * @throws CelException if some fail to evaluate and all others are true
     */
    public boolean allMatch(CelEvaluator celEvaluator) {
        var failures = new ArrayList<String>();
        for (MatchCondition condition : conditions) {
            try {
                if (!Boolean.TRUE.equals(celEvaluator.evaluate(condition.program()))) {
                    return false;
                }
            } catch (CelException e) {
                failures.add(CelEvaluator.errorMessage(condition.expression(), e));
            }
        }
        if (failures.isEmpty()) {
            return true;
        }
        String all = String.join(", ", failures);
        throw new CelException(failures.size() == 1 ? all : "[" + all + "]");
    }
}
