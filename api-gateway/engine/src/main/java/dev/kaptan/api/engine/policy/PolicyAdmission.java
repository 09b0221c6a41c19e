package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.audit.AuditAnnotations;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.policy.BoundPolicies.Bound;
import dev.kaptan.api.engine.policy.Evaluation.Objection;
import dev.kaptan.api.engine.policy.Parameters.Parameter;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ArrayNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Upstream's plug-in ValidatingAdmissionPolicy. */
public final class PolicyAdmission implements AdmissionPlugin {

    /** Upstream's annotation of audit events, for bindings with the action {@code Audit}. */
    private static final String FAILURES = "validation.policy.admission.k8s.io/validation_failure";

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final BooleanSupplier serving;
    private final Parameters parameters;
    private final BoundPolicies<Policy> policies;

    /**
     * @param serving false while the server makes what every cluster has: a bad policy must not
     *     keep it from starting
     */
    public PolicyAdmission(
            ResourceRegistry registry, Authorizer authorizer, BooleanSupplier serving) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.serving = serving;
        this.parameters = new Parameters(registry);
        this.policies =
                new BoundPolicies<>(
                        registry,
                        "validatingadmissionpolicies",
                        "validatingadmissionpolicybindings",
                        PolicyCompiler::compile);
    }

    @Override
    public String name() {
        return "ValidatingAdmissionPolicy";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (BoundPolicies.isExempt(request)) {
            policies.check(request);
            return;
        }
        if (!serving.getAsBoolean()) {
            return;
        }
        var subject = new Subject(request, registry.current(), authorizer);
        List<Bound<Policy>> found = policies.find(subject);
        ArrayNode audited = Json.array();
        try {
            found.forEach(each -> apply(each, subject, audited));
        } finally {
            if (!audited.isEmpty()) {
                AuditAnnotations.add(FAILURES, audited.toString());
            }
        }
    }

    private void apply(Bound<Policy> bound, Subject subject, ArrayNode audited) {
        Definition definition = bound.policy().definition();
        AdmissionRequest request = subject.request();
        var refusals = new Refusals(request, bound.binding(), audited);
        try {
            for (Parameter parameter :
                    parameters.find(definition, bound.binding(), request.namespace())) {
                Map<String, Object> values = new HashMap<>(subject.values(bound.version()));
                values.put("params", parameter.value());
                new Evaluation(bound.policy(), values).objections().forEach(refusals::add);
            }
        } catch (Parameters.MissingException e) {
            if (!definition.ignoresFailures()) {
                refusals.add(new Objection(String.valueOf(e.getMessage())));
            }
        }
    }
}
