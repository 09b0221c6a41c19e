package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.policy.AdmissionPolicySource.BoundPolicy;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Upstream's MutatingAdmissionPolicy admission plugin. */
public final class MutatingPolicyAdmission
        implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final BooleanSupplier serving;
    private final PolicyParamResolver parameters;
    private final AdmissionPolicySource<MutatingPolicy> policies;

    /**
     * Creates the plugin.
     *
     * @param serving false during cluster bootstrap, so that a broken policy cannot prevent startup
     */
    public MutatingPolicyAdmission(
            ResourceRegistry registry, Authorizer authorizer, BooleanSupplier serving) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.serving = serving;
        this.parameters = new PolicyParamResolver(registry);
        this.policies =
                new AdmissionPolicySource<>(
                        registry,
                        "mutatingadmissionpolicies",
                        "mutatingadmissionpolicybindings",
                        MutatingPolicyCompiler::compile);
    }

    @Override
    public String name() {
        return "MutatingAdmissionPolicy";
    }

    @Override
    public void mutate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (request.object() == null
                || AdmissionPolicySource.isExempt(request)
                || !registry.current()
                        .kinds()
                        .release()
                        .enables(FeatureGate.MUTATING_ADMISSION_POLICY)
                || !serving.getAsBoolean()) {
            return;
        }
        List<BoundPolicy<MutatingPolicy>> found = policies.find(subject(request));
        if (!found.isEmpty()) {
            new MutatingPolicyDispatcher(request, () -> subject(request), parameters).apply(found);
        }
    }

    private AdmissionMatchContext subject(AdmissionAttributes request) {
        return new AdmissionMatchContext(request, registry.current(), authorizer);
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        policies.check(request);
    }
}
