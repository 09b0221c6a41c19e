package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.MatchConditions;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cel.program.CelProgram;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * What validating and mutating policies have in common.
 *
 * @param spec of the policy
 */
record CommonPolicyParts(String name, ObjectNode spec, MatchConditions conditions, List<NamedProgram> variables) {

    /**
     * A variable or an audit annotation.
     *
     * @param program null where the expression does not compile
     */
    record NamedProgram(String name, @Nullable CelProgram program) {}

    CommonPolicyParts {
        variables = List.copyOf(variables);
    }

    /** Whether an expression that fails lets the write pass. */
    boolean ignoresFailures() {
        return Json.text(spec, "failurePolicy").equals("Ignore");
    }

    /** The kind of the parameters; missing where there are none. */
    JsonNode paramKind() {
        return spec.path("paramKind");
    }
}
