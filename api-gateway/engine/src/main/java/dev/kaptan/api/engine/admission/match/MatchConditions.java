package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** The {@code matchConditions} of a policy or a webhook (KEP-3716): all must hold. */
public final class MatchConditions {

    private record MatchCondition(String expression, @Nullable CelProgram program) {}

    private final List<MatchCondition> conditions;

    private MatchConditions(List<MatchCondition> conditions) {
        this.conditions = List.copyOf(conditions);
    }

    /**
     * @param owner whose field {@code matchConditions} has them
     * @param path of the owner; empty for none
     */
    public static MatchConditions read(
            JsonNode owner, String path, ExpressionEnvironment environment, AdmissionCelCompiler expressions) {
        var conditions = new ArrayList<MatchCondition>();
        String list = path.isEmpty() ? "matchConditions" : path + ".matchConditions";
        for (ObjectNode json : Json.objectsAt(owner, "matchConditions")) {
            String text = Json.text(json, "expression");
            String place = "%s[%d].expression".formatted(list, conditions.size());
            conditions.add(new MatchCondition(text, expressions.bool(environment, text, place)));
        }
        return new MatchConditions(conditions);
    }

    public boolean isEmpty() {
        return conditions.isEmpty();
    }

    /**
     * Whether all hold. One that does not hold outweighs others that fail.
     *
     * @throws CelException where some fail and the others hold
     */
    public boolean hold(CelEvaluator computation) {
        var failures = new ArrayList<String>();
        for (MatchCondition condition : conditions) {
            try {
                if (!Boolean.TRUE.equals(computation.evaluate(condition.program()))) {
                    return false;
                }
            } catch (CelException e) {
                failures.add(CelEvaluator.failed(condition.expression(), e));
            }
        }
        if (failures.isEmpty()) {
            return true;
        }
        String all = String.join(", ", failures);
        throw new CelException(failures.size() == 1 ? all : "[" + all + "]");
    }
}
