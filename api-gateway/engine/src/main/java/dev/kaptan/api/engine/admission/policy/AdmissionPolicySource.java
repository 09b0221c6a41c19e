package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.match.AdmissionRuleMatcher;
import dev.kaptan.api.engine.admission.match.CompilationCache;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The policies of one kind with their bindings. They are taken from the watch cache: a new one
 * holds a moment after it was created.
 */
final class AdmissionPolicySource<P> {

    private static final String GROUP = "admissionregistration.k8s.io";

    /** What no policy may be about: a bad one could not be removed any more. */
    private static final Set<String> EXEMPT =
            Set.of(
                    "validatingadmissionpolicies",
                    "validatingadmissionpolicybindings",
                    "mutatingadmissionpolicies",
                    "mutatingadmissionpolicybindings");

    /**
     * A policy that is about a write.
     *
     * @param version of the resource that its rules are about
     */
    record BoundPolicy<P>(String policyName, P policy, AdmissionPolicyBinding binding, ServedResource version) {}

    private record PolicyWithMatcher<P>(AdmissionRuleMatcher match, P policy) {}

    private final ResourceRegistry registry;
    private final String policies;
    private final String bindings;
    private final BiFunction<ObjectNode, FieldErrors, P> compiler;
    private final CompilationCache<AdmissionPolicyBinding> knownBindings = new CompilationCache<>(AdmissionPolicyBinding::of);
    private final CompilationCache<PolicyWithMatcher<P>> knownPolicies;

    /**
     * @param plural of the policies
     * @param bindings plural of their bindings
     * @param compiler adds to the errors what is wrong with expressions
     */
    AdmissionPolicySource(
            ResourceRegistry registry,
            String plural,
            String bindings,
            BiFunction<ObjectNode, FieldErrors, P> compiler) {
        this.registry = registry;
        this.policies = plural;
        this.bindings = bindings;
        this.compiler = compiler;
        this.knownPolicies = new CompilationCache<>(this::read);
    }

    private PolicyWithMatcher<P> read(ObjectNode policy) {
        return new PolicyWithMatcher<>(
                AdmissionRuleMatcher.ofPolicy(policy.path("spec").path("matchConstraints")),
                compiler.apply(policy, new FieldErrors()));
    }

    /** Whether a write is about policies themselves. */
    static boolean isExempt(AdmissionRequest request) {
        var kind = request.resource().kind();
        return kind.group().equals(GROUP) && EXEMPT.contains(kind.plural());
    }

    /**
     * Refuses policies of this kind whose expressions mean nothing.
     *
     * @throws ApiException Invalid
     */
    void check(AdmissionRequest request) {
        ObjectNode policy = request.object();
        ObjectNode old = request.old();
        if (policy == null
                || !request.isAbout(GROUP, policies)
                || old != null && old.path("spec").equals(policy.path("spec"))) {
            return;
        }
        var errors = new FieldErrors();
        var unused = compiler.apply(policy.deepCopy(), errors);
        if (!errors.isEmpty()) {
            var kind = request.resource().kind();
            throw ApiException.invalid(
                    kind.group(), kind.kind(), MetadataFields.name(policy), errors.causes());
        }
    }

    /** The policies about a write, by their names and those of their bindings. */
    List<BoundPolicy<P>> find(AdmissionMatchContext subject) {
        ServedResource resource = registry.current().require(GROUP, "v1", bindings);
        List<CachedObject> all = resource.cache().withOwnWrites().all(resource.prefix(""));
        knownBindings.keep(all);
        if (all.isEmpty()) {
            return List.of();
        }
        ServedResource holder = registry.current().require(GROUP, "v1", policies);
        var snapshot = holder.cache().withOwnWrites();
        knownPolicies.keep(snapshot.all(holder.prefix("")));
        var found = new ArrayList<BoundPolicy<P>>();
        for (CachedObject each : all) {
            AdmissionPolicyBinding binding = knownBindings.get(each);
            CachedObject policy = snapshot.get(holder.key("", binding.policyName()));
            if (policy == null || binding.match().match(subject) == null) {
                continue;
            }
            PolicyWithMatcher<P> matched = knownPolicies.get(policy);
            ServedResource version = matched.match().match(subject);
            if (version != null) {
                found.add(new BoundPolicy<>(binding.policyName(), matched.policy(), binding, version));
            }
        }
        found.sort(Comparator.comparing(BoundPolicy::policyName));
        return found;
    }
}
