package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.policy.AdmissionPolicySource.BoundPolicy;
import dev.kaptan.api.engine.admission.policy.PolicyParamResolver.PolicyParameter;
import dev.kaptan.api.engine.admission.policy.ValidatingPolicyEvaluator.ValidationFailure;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

import tools.jackson.databind.node.ArrayNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Upstream's ValidatingAdmissionPolicy admission plugin. */
public final class ValidatingPolicyAdmission implements ValidatingAdmissionPlugin {

    /** Upstream's audit annotation for bindings with the {@code Audit} action. */
    private static final String FAILURES = "validation.policy.admission.k8s.io/validation_failure";

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final BooleanSupplier serving;
    private final PolicyParamResolver parameters;
    private final AdmissionPolicySource<ValidatingPolicy> policies;

    /**
     * Creates the plugin.
     *
     * @param serving false during cluster bootstrap, so that a broken policy cannot prevent startup
     */
    public ValidatingPolicyAdmission(
            ResourceRegistry registry, Authorizer authorizer, BooleanSupplier serving) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.serving = serving;
        this.parameters = new PolicyParamResolver(registry);
        this.policies =
                new AdmissionPolicySource<>(
                        registry,
                        "validatingadmissionpolicies",
                        "validatingadmissionpolicybindings",
                        ValidatingPolicyCompiler::compile);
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
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (AdmissionPolicySource.isExempt(request)) {
            policies.check(request);
            return;
        }
        if (!serving.getAsBoolean()) {
            return;
        }
        var matchContext = new AdmissionMatchContext(request, registry.current(), authorizer);
        List<BoundPolicy<ValidatingPolicy>> found = policies.find(matchContext);
        ArrayNode audited = Json.array();
        try {
            found.forEach(each -> apply(each, matchContext, audited));
        } finally {
            if (!audited.isEmpty()) {
                AuditAnnotations.add(FAILURES, audited.toString());
            }
        }
    }

    private void apply(
            BoundPolicy<ValidatingPolicy> bound,
            AdmissionMatchContext matchContext,
            ArrayNode audited) {
        CommonPolicyParts policyParts = bound.policy().policyParts();
        AdmissionAttributes request = matchContext.request();
        var validationActions = new ValidationActionExecutor(request, bound.binding(), audited);
        try {
            for (PolicyParameter parameter :
                    parameters.find(policyParts, bound.binding(), request.namespace())) {
                Map<String, Object> values = new HashMap<>(matchContext.values(bound.version()));
                values.put("params", parameter.value());
                new ValidatingPolicyEvaluator(bound.policy(), values)
                        .failures()
                        .forEach(validationActions::add);
            }
        } catch (PolicyParamResolver.ParamsNotFoundException e) {
            if (!policyParts.ignoresFailures()) {
                validationActions.add(new ValidationFailure(String.valueOf(e.getMessage())));
            }
        }
    }
}
