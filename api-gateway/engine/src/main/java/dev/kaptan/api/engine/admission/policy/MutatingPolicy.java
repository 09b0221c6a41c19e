package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.cel.program.CelProgram;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A MutatingAdmissionPolicy with its programs.
 *
 * @param reinvocable whether it wants to see what others change behind it
 */
record MutatingPolicy(CommonPolicyParts definition, boolean reinvocable, List<Mutation> mutations) {

    /**
     * One change.
     *
     * @param applied whether the expression makes a configuration to apply; else it makes the
     *     operations of a JSON patch
     * @param program null where the expression does not compile
     */
    record Mutation(boolean applied, String expression, @Nullable CelProgram program) {}

    MutatingPolicy {
        mutations = List.copyOf(mutations);
    }
}
