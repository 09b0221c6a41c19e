package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.match.CelEvaluator;
import dev.kaptan.api.engine.admission.mutation.MutationApplier;
import dev.kaptan.api.engine.admission.mutation.MutatorReinvocationTracker;
import dev.kaptan.api.engine.admission.policy.AdmissionPolicySource.BoundPolicy;
import dev.kaptan.api.engine.admission.policy.MutatingPolicy.Mutation;
import dev.kaptan.api.engine.admission.policy.PolicyParamResolver.PolicyParameter;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.value.CelException;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Applies mutating policies to one write in sequence, each to the result of the previous one. Not
 * thread-safe.
 */
final class MutatingPolicyDispatcher {

    /** The state that mutating policies keep between their first invocation and reinvocation. */
    private record PolicyReinvocationState(MutatorReinvocationTracker reinvocationContext) {}

    private final AdmissionAttributes request;
    private final Supplier<AdmissionMatchContext> subjects;
    private final PolicyParamResolver parameters;
    private final MutatorReinvocationTracker reinvocationContext;
    private final MutationFailures failures;
    private AdmissionMatchContext matchContext;

    /**
     * Creates a dispatcher for one write.
     *
     * @param subjects supplies a match context for the object's current state
     */
    MutatingPolicyDispatcher(
            AdmissionAttributes request,
            Supplier<AdmissionMatchContext> subjects,
            PolicyParamResolver parameters) {
        this.request = request;
        this.subjects = subjects;
        this.parameters = parameters;
        this.reinvocationContext =
                request.reinvocation()
                        .pluginState(
                                PolicyReinvocationState.class,
                                () -> new PolicyReinvocationState(new MutatorReinvocationTracker()))
                        .reinvocationContext();
        this.failures = new MutationFailures(request);
        this.matchContext = subjects.get();
    }

    /**
     * Mutates the request's object.
     *
     * @throws ApiException Forbidden if a policy fails and does not ignore failures
     */
    void apply(List<BoundPolicy<MutatingPolicy>> policies) {
        reinvocationContext.begin(request);
        for (BoundPolicy<MutatingPolicy> bound : policies) {
            CommonPolicyParts policyParts = bound.policy().policyParts();
            try {
                parameters
                        .find(policyParts, bound.binding(), request.namespace())
                        .forEach(parameter -> apply(bound, parameter));
            } catch (PolicyParamResolver.ParamsNotFoundException e) {
                failures.add(policyParts, bound.binding(), e);
            }
        }
        reinvocationContext.end();
        failures.throwIfAny();
    }

    private void apply(BoundPolicy<MutatingPolicy> bound, PolicyParameter parameter) {
        MutatingPolicy policy = bound.policy();
        CommonPolicyParts policyParts = policy.policyParts();
        try {
            if (!policyParts.conditions().allMatch(computation(bound, parameter))) {
                return;
            }
        } catch (CelException e) {
            failures.add(policyParts, bound.binding(), e);
            return;
        }
        String id = policyParts.name() + " " + bound.binding().name() + " " + parameter.key();
        if (!reinvocationContext.shouldInvoke(id)) {
            return;
        }
        boolean changed = false;
        for (Mutation mutation : policy.mutations()) {
            try {
                changed |= change(mutation, bound, parameter);
            } catch (CelException e) {
                failures.add(policyParts, bound.binding(), e);
            }
        }
        if (changed) {
            reinvocationContext.recordMutation();
            AdmissionTrace.attributeTo(policyParts.name(), request);
        }
        if (policy.reinvocable()) {
            reinvocationContext.recordInvocation(id);
        }
    }

    private CelEvaluator computation(BoundPolicy<MutatingPolicy> bound, PolicyParameter parameter) {
        Map<String, Object> values = new HashMap<>(matchContext.values(bound.version()));
        values.put("params", parameter.value());
        return LazyPolicyVariables.computation(bound.policy().policyParts(), values);
    }

    /** Applies one mutation and returns whether the object changed. */
    private boolean change(
            Mutation mutation, BoundPolicy<MutatingPolicy> bound, PolicyParameter parameter) {
        ObjectNode before = Objects.requireNonNull(matchContext.object(bound.version()));
        Object result = evaluate(mutation, computation(bound, parameter));
        Kind kind = matchContext.kind(bound.version());
        ObjectNode after =
                mutation.applied()
                        ? PolicyPatchApplier.applyConfiguration(result, before, kind)
                        : PolicyPatchApplier.applyJsonPatch(result, before, kind);
        if (!MutationApplier.replace(after, matchContext, bound.version())) {
            return false;
        }
        matchContext = subjects.get();
        return true;
    }

    private static Object evaluate(Mutation mutation, CelEvaluator celEvaluator) {
        try {
            return celEvaluator.evaluate(mutation.program());
        } catch (CelException e) {
            throw new CelException(CelEvaluator.errorMessage(mutation.expression(), e));
        }
    }
}
