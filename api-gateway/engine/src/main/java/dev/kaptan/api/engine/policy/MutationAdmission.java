package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.policy.BoundPolicies.Bound;
import dev.kaptan.api.engine.resource.ResourceRegistry;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Upstream's plug-in MutatingAdmissionPolicy. */
public final class MutationAdmission implements AdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final BooleanSupplier serving;
    private final Parameters parameters;
    private final BoundPolicies<MutatingPolicy> policies;

    /**
     * @param serving false while the server makes what every cluster has: a bad policy must not
     *     keep it from starting
     */
    public MutationAdmission(
            ResourceRegistry registry, Authorizer authorizer, BooleanSupplier serving) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.serving = serving;
        this.parameters = new Parameters(registry);
        this.policies =
                new BoundPolicies<>(
                        registry,
                        "mutatingadmissionpolicies",
                        "mutatingadmissionpolicybindings",
                        MutationCompiler::compile);
    }

    @Override
    public String name() {
        return "MutatingAdmissionPolicy";
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.object() == null
                || BoundPolicies.isExempt(request)
                || !serving.getAsBoolean()) {
            return;
        }
        List<Bound<MutatingPolicy>> found = policies.find(subject(request));
        if (!found.isEmpty()) {
            new MutationRun(request, () -> subject(request), parameters).apply(found);
        }
    }

    private Subject subject(AdmissionRequest request) {
        return new Subject(request, registry.current(), authorizer);
    }

    @Override
    public void validate(AdmissionRequest request) {
        policies.check(request);
    }
}
