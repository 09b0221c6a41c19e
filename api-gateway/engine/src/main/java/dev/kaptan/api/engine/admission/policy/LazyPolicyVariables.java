package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.CelEvaluator;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.ObjectValue;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The variables of a policy, each computed when an expression first asks for it. */
final class LazyPolicyVariables implements ObjectValue {

    /** Upstream's {@code RuntimeCELCostBudget}. */
    private static final long COST_LIMIT = 10_000_000;

    private final List<NamedProgram> variables;
    private final CelEvaluator computation;
    private final Map<String, Object> known = new HashMap<>();
    private final Set<String> begun = new HashSet<>();

    private LazyPolicyVariables(List<NamedProgram> variables, CelEvaluator computation) {
        this.variables = variables;
        this.computation = computation;
    }

    /**
     * Evaluates the expressions of a policy.
     *
     * @param values of the variables that all policies have
     */
    static CelEvaluator computation(CommonPolicyParts policy, Map<String, Object> values) {
        var computation = new CelEvaluator(values, COST_LIMIT);
        computation.put("variables", new LazyPolicyVariables(policy.variables(), computation));
        return computation;
    }

    @Override
    public @Nullable Object field(String name) {
        Object value = known.get(name);
        for (NamedProgram variable : value == null ? variables : List.<NamedProgram>of()) {
            if (variable.name().equals(name)) {
                value = compute(variable);
                known.put(name, value);
            }
        }
        return value;
    }

    /** The checker lets variables name themselves in values of the dynamic type. */
    private Object compute(NamedProgram variable) {
        if (!begun.add(variable.name())) {
            throw new CelException(
                    "composited variable \"%s\" depends on itself".formatted(variable.name()));
        }
        try {
            return computation.evaluate(variable.program());
        } catch (CelException e) {
            throw new CelException(
                    "composited variable \"%s\" fails to evaluate: %s"
                            .formatted(variable.name(), e.getMessage()));
        } finally {
            begun.remove(variable.name());
        }
    }

    @Override
    public Iterable<String> fields() {
        return variables.stream().map(NamedProgram::name).toList();
    }

    @Override
    public String typeName() {
        return "kubernetes.variables";
    }
}
