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

/** The CEL {@code variables} of a policy, each evaluated on first use. */
final class LazyPolicyVariables implements ObjectValue {

    /** Upstream's {@code RuntimeCELCostBudget}. */
    private static final long COST_LIMIT = 10_000_000;

    private final List<NamedProgram> variables;
    private final CelEvaluator celEvaluator;
    private final Map<String, Object> known = new HashMap<>();
    private final Set<String> inProgress = new HashSet<>();

    private LazyPolicyVariables(List<NamedProgram> variables, CelEvaluator celEvaluator) {
        this.variables = variables;
        this.celEvaluator = celEvaluator;
    }

    /**
     * Returns an evaluator for a policy's expressions.
     *
     * @param values the values of the variables common to all policies
     */
    static CelEvaluator computation(CommonPolicyParts policy, Map<String, Object> values) {
        var celEvaluator = new CelEvaluator(values, COST_LIMIT);
        celEvaluator.put("variables", new LazyPolicyVariables(policy.variables(), celEvaluator));
        return celEvaluator;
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

    /**
     * Evaluates a variable and rejects cycles, which the type checker misses for {@code dyn}
     * references.
     */
    private Object compute(NamedProgram variable) {
        if (!inProgress.add(variable.name())) {
            throw new CelException(
                    "composited variable \"%s\" depends on itself".formatted(variable.name()));
        }
        try {
            return celEvaluator.evaluate(variable.program());
        } catch (CelException e) {
            throw new CelException(
                    "composited variable \"%s\" fails to evaluate: %s"
                            .formatted(variable.name(), e.getMessage()));
        } finally {
            inProgress.remove(variable.name());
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
