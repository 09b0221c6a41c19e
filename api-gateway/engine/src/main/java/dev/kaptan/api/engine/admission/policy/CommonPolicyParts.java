package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.MatchConditions;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.program.CelProgram;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The parts common to validating and mutating admission policies. */
record CommonPolicyParts(
        String name, ObjectNode spec, MatchConditions conditions, List<NamedProgram> variables) {

    /**
     * A variable or an audit annotation.
     *
     * @param program null if the expression does not compile
     */
    record NamedProgram(String name, @Nullable CelProgram program) {}

    CommonPolicyParts {
        variables = List.copyOf(variables);
    }

    /**
     * Returns whether the failure policy is Ignore, so that a failing expression allows the write.
     */
    boolean ignoresFailures() {
        return Json.text(spec, "failurePolicy").equals("Ignore");
    }

    /** Returns {@code spec.paramKind}, or {@code MissingNode} if the policy has no parameters. */
    JsonNode paramKind() {
        return spec.path("paramKind");
    }
}
