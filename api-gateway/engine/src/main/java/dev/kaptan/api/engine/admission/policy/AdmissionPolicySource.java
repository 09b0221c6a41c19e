package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.match.AdmissionRuleMatcher;
import dev.kaptan.api.engine.admission.match.CompilationCache;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Provides the policies of one kind with their bindings. They are read from the watch cache, so a
 * new policy takes effect shortly after its creation.
 */
final class AdmissionPolicySource<P> {

    private static final String GROUP = "admissionregistration.k8s.io";

    /**
     * The resources that policies never apply to, so that a broken policy can always be removed.
     */
    private static final Set<String> EXEMPT =
            Set.of(
                    "validatingadmissionpolicies",
                    "validatingadmissionpolicybindings",
                    "mutatingadmissionpolicies",
                    "mutatingadmissionpolicybindings");

    /**
     * A policy and binding that match a request.
     *
     * @param version the resource in the API version that the rules matched
     */
    record BoundPolicy<P>(
            String policyName, P policy, AdmissionPolicyBinding binding, ServedResource version) {}

    private record PolicyWithMatcher<P>(AdmissionRuleMatcher match, P policy) {}

    private final ResourceRegistry registry;
    private final String policies;
    private final String bindings;
    private final Function<Field, P> compiler;
    private final CompilationCache<AdmissionPolicyBinding> knownBindings =
            new CompilationCache<>(AdmissionPolicyBinding::of);
    private final CompilationCache<PolicyWithMatcher<P>> knownPolicies;

    /**
     * Creates a source for one kind of policy.
     *
     * @param plural the resource name of the policies
     * @param bindings the resource name of their bindings
     * @param compiler compiles a policy and collects its expression errors
     */
    AdmissionPolicySource(
            ResourceRegistry registry,
            String plural,
            String bindings,
            Function<Field, P> compiler) {
        this.registry = registry;
        this.policies = plural;
        this.bindings = bindings;
        this.compiler = compiler;
        this.knownPolicies = new CompilationCache<>(this::read);
    }

    private PolicyWithMatcher<P> read(ObjectNode policy) {
        return new PolicyWithMatcher<>(
                AdmissionRuleMatcher.ofPolicy(policy.path("spec").path("matchConstraints")),
                compiler.apply(Field.of(policy)));
    }

    /** Returns whether the request targets a policy or binding. */
    static boolean isExempt(AdmissionAttributes request) {
        var kind = request.served().kind();
        return kind.group().equals(GROUP) && EXEMPT.contains(kind.plural());
    }

    /**
     * Validates the expressions if the request writes a policy that this source provides.
     *
     * @throws ApiException Invalid if an expression does not compile
     */
    void check(AdmissionAttributes request) {
        ObjectNode policy = request.object();
        ObjectNode old = request.oldObject();
        if (policy == null
                || !request.isFor(GROUP, policies)
                || old != null && old.path("spec").equals(policy.path("spec"))) {
            return;
        }
        Field root = Field.of(policy.deepCopy());
        var unused = compiler.apply(root);
        if (root.hasErrors()) {
            var kind = request.served().kind();
            throw ApiException.invalid(
                    kind.group(), kind.kind(), MetadataFields.name(policy), root.causes());
        }
    }

    /** Returns the policies that match a request, ordered by policy and binding name. */
    List<BoundPolicy<P>> find(AdmissionMatchContext matchContext) {
        ServedResource resource = registry.current().find(GROUP, "v1", bindings);
        if (resource == null) {
            return List.of(); // the release does not have this kind of policy
        }
        List<CachedObject> all = resource.cache().withOwnWrites().all(resource.prefix(""));
        knownBindings.retainOnly(all);
        if (all.isEmpty()) {
            return List.of();
        }
        ServedResource holder = registry.current().require(GROUP, "v1", policies);
        var snapshot = holder.cache().withOwnWrites();
        knownPolicies.retainOnly(snapshot.all(holder.prefix("")));
        var found = new ArrayList<BoundPolicy<P>>();
        for (CachedObject each : all) {
            AdmissionPolicyBinding binding = knownBindings.get(each);
            CachedObject policy = snapshot.get(holder.key("", binding.policyName()));
            if (policy == null || binding.match().match(matchContext) == null) {
                continue;
            }
            PolicyWithMatcher<P> matched = knownPolicies.get(policy);
            ServedResource version = matched.match().match(matchContext);
            if (version != null) {
                found.add(
                        new BoundPolicy<>(
                                binding.policyName(), matched.policy(), binding, version));
            }
        }
        found.sort(Comparator.comparing(BoundPolicy::policyName));
        return found;
    }
}
