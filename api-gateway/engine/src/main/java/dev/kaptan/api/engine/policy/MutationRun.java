package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.match.Computation;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.mutation.ObjectChange;
import dev.kaptan.api.engine.mutation.Rounds;
import dev.kaptan.api.engine.policy.BoundPolicies.Bound;
import dev.kaptan.api.engine.policy.MutatingPolicy.Mutation;
import dev.kaptan.api.engine.policy.Parameters.Parameter;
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
final class MutationRun {

    /** What the policies remember from the first look at a write to the second. */
    private record Memory(Rounds rounds) {}

    private final AdmissionRequest request;
    private final Supplier<Subject> subjects;
    private final Parameters parameters;
    private final Rounds rounds;
    private final MutationFailures failures;
    private Subject subject;

    /**
     * @param subjects shows the object as it is when it is asked
     */
    MutationRun(AdmissionRequest request, Supplier<Subject> subjects, Parameters parameters) {
        this.request = request;
        this.subjects = subjects;
        this.parameters = parameters;
        this.rounds =
                request.reinvocation()
                        .memory(Memory.class, () -> new Memory(new Rounds()))
                        .rounds();
        this.failures = new MutationFailures(request);
        this.subject = subjects.get();
    }

    /**
     * Changes the object of the request.
     *
     * @throws ApiException Forbidden where a policy fails and failures count
     */
    void apply(List<Bound<MutatingPolicy>> policies) {
        rounds.begin(request);
        for (Bound<MutatingPolicy> bound : policies) {
            Definition definition = bound.policy().definition();
            try {
                parameters
                        .find(definition, bound.binding(), request.namespace())
                        .forEach(parameter -> apply(bound, parameter));
            } catch (Parameters.MissingException e) {
                failures.add(definition, bound.binding(), e);
            }
        }
        rounds.end();
        failures.end();
    }

    private void apply(Bound<MutatingPolicy> bound, Parameter parameter) {
        MutatingPolicy policy = bound.policy();
        Definition definition = policy.definition();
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

    private Computation computation(Bound<MutatingPolicy> bound, Parameter parameter) {
        Map<String, Object> values = new HashMap<>(subject.values(bound.version()));
        values.put("params", parameter.value());
        return Variables.computation(bound.policy().definition(), values);
    }

    /** Whether the object differs afterwards. */
    private boolean change(Mutation mutation, Bound<MutatingPolicy> bound, Parameter parameter) {
        ObjectNode before = Objects.requireNonNull(subject.object(bound.version()));
        Object made = evaluate(mutation, computation(bound, parameter));
        Kind kind = subject.kind(bound.version());
        ObjectNode after =
                mutation.applied()
                        ? MadePatch.applied(made, before, kind)
                        : MadePatch.patched(made, before, kind);
        if (!ObjectChange.replace(after, subject, bound.version())) {
            return false;
        }
        subject = subjects.get();
        return true;
    }

    private static Object evaluate(Mutation mutation, Computation computation) {
        try {
            return computation.evaluate(mutation.program());
        } catch (CelException e) {
            throw new CelException(Computation.failed(mutation.expression(), e));
        }
    }
}
