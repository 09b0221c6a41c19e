package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.cel.program.CelProgram;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A compiled MutatingAdmissionPolicy.
 *
 * @param reinvocable whether it runs again after later mutations
 */
record MutatingPolicy(
        CommonPolicyParts policyParts, boolean reinvocable, List<Mutation> mutations) {

    /**
     * One mutation.
     *
     * @param applied whether the expression produces an apply configuration rather than JSON Patch
     *     operations
     * @param program null if the expression does not compile
     */
    record Mutation(boolean applied, String expression, @Nullable CelProgram program) {}

    MutatingPolicy {
        mutations = List.copyOf(mutations);
    }
}
