package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.match.CelEvaluator;
import dev.kaptan.api.engine.admission.mutation.MutationApplier;
import dev.kaptan.api.engine.admission.mutation.ReinvocationContext;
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
 * Mutating policies applied to one write, each to what the last one made of the object. For one
 * thread.
 */
final class MutatingPolicyDispatcher {

    /** What the policies remember from the first look at a write to the second. */
    private record PolicyReinvocationState(ReinvocationContext rounds) {}

    private final AdmissionRequest request;
    private final Supplier<AdmissionMatchContext> subjects;
    private final PolicyParamResolver parameters;
    private final ReinvocationContext rounds;
    private final MutationFailures failures;
    private AdmissionMatchContext subject;

    /**
     * @param subjects shows the object as it is when it is asked
     */
    MutatingPolicyDispatcher(AdmissionRequest request, Supplier<AdmissionMatchContext> subjects, PolicyParamResolver parameters) {
        this.request = request;
        this.subjects = subjects;
        this.parameters = parameters;
        this.rounds =
                request.reinvocation()
                        .memory(PolicyReinvocationState.class, () -> new PolicyReinvocationState(new ReinvocationContext()))
                        .rounds();
        this.failures = new MutationFailures(request);
        this.subject = subjects.get();
    }

    /**
     * Changes the object of the request.
     *
     * @throws ApiException Forbidden where a policy fails and failures count
     */
    void apply(List<BoundPolicy<MutatingPolicy>> policies) {
        rounds.begin(request);
        for (BoundPolicy<MutatingPolicy> bound : policies) {
            CommonPolicyParts definition = bound.policy().definition();
            try {
                parameters
                        .find(definition, bound.binding(), request.namespace())
                        .forEach(parameter -> apply(bound, parameter));
            } catch (PolicyParamResolver.ParamsNotFoundException e) {
                failures.add(definition, bound.binding(), e);
            }
        }
        rounds.end();
        failures.end();
    }

    private void apply(BoundPolicy<MutatingPolicy> bound, PolicyParameter parameter) {
        MutatingPolicy policy = bound.policy();
        CommonPolicyParts definition = policy.definition();
        try {
            if (!definition.conditions().hold(computation(bound, parameter))) {
                return;
            }
        } catch (CelException e) {
            failures.add(definition, bound.binding(), e);
            return;
        }
        String id = definition.name() + " " + bound.binding().name() + " " + parameter.key();
        if (!rounds.includes(id)) {
            return;
        }
        boolean changed = false;
        for (Mutation mutation : policy.mutations()) {
            try {
                changed |= change(mutation, bound, parameter);
            } catch (CelException e) {
                failures.add(definition, bound.binding(), e);
            }
        }
        if (changed) {
            rounds.changed();
            AdmissionTrace.credit(definition.name(), request);
        }
        if (policy.reinvocable()) {
            rounds.asked(id);
        }
    }

    private CelEvaluator computation(BoundPolicy<MutatingPolicy> bound, PolicyParameter parameter) {
        Map<String, Object> values = new HashMap<>(subject.values(bound.version()));
        values.put("params", parameter.value());
        return LazyPolicyVariables.computation(bound.policy().definition(), values);
    }

    /** Whether the object differs afterwards. */
    private boolean change(Mutation mutation, BoundPolicy<MutatingPolicy> bound, PolicyParameter parameter) {
        ObjectNode before = Objects.requireNonNull(subject.object(bound.version()));
        Object made = evaluate(mutation, computation(bound, parameter));
        Kind kind = subject.kind(bound.version());
        ObjectNode after =
                mutation.applied()
                        ? PolicyPatchApplier.applied(made, before, kind)
                        : PolicyPatchApplier.patched(made, before, kind);
        if (!MutationApplier.replace(after, subject, bound.version())) {
            return false;
        }
        subject = subjects.get();
        return true;
    }

    private static Object evaluate(Mutation mutation, CelEvaluator computation) {
        try {
            return computation.evaluate(mutation.program());
        } catch (CelException e) {
            throw new CelException(CelEvaluator.failed(mutation.expression(), e));
        }
    }
}
