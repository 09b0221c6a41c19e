package dev.kaptan.api.engine.match;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.program.Environment;
import dev.kaptan.cel.program.Program;
import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** The {@code matchConditions} of a policy or a webhook (KEP-3716): all must hold. */
public final class Conditions {

    private record Condition(String expression, @Nullable Program program) {}

    private final List<Condition> conditions;

    private Conditions(List<Condition> conditions) {
        this.conditions = List.copyOf(conditions);
    }

    /**
     * @param owner whose field {@code matchConditions} has them
     * @param path of the owner; empty for none
     */
    public static Conditions read(
            JsonNode owner, String path, Environment environment, Expressions expressions) {
        var conditions = new ArrayList<Condition>();
        String list = path.isEmpty() ? "matchConditions" : path + ".matchConditions";
        for (ObjectNode json : Json.objectsAt(owner, "matchConditions")) {
            String text = Json.text(json, "expression");
            String place = "%s[%d].expression".formatted(list, conditions.size());
            conditions.add(new Condition(text, expressions.bool(environment, text, place)));
        }
        return new Conditions(conditions);
    }

    public boolean isEmpty() {
        return conditions.isEmpty();
    }

    /**
     * Whether all hold. One that does not hold outweighs others that fail.
     *
     * @throws CelException where some fail and the others hold
     */
    public boolean hold(Computation computation) {
        var failures = new ArrayList<String>();
        for (Condition condition : conditions) {
            try {
                if (!Boolean.TRUE.equals(computation.evaluate(condition.program()))) {
                    return false;
                }
            } catch (CelException e) {
                failures.add(Computation.failed(condition.expression(), e));
            }
        }
        if (failures.isEmpty()) {
            return true;
        }
        String all = String.join(", ", failures);
        throw new CelException(failures.size() == 1 ? all : "[" + all + "]");
    }
}
