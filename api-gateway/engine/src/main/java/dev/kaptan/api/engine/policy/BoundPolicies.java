package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.match.Memory;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.match.WriteMatcher;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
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
final class BoundPolicies<P> {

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
    record Bound<P>(String policyName, P policy, Binding binding, Resource version) {}

    private record Matched<P>(WriteMatcher match, P policy) {}

    private final ResourceRegistry registry;
    private final String policies;
    private final String bindings;
    private final BiFunction<ObjectNode, FieldErrors, P> compiler;
    private final Memory<Binding> knownBindings = new Memory<>(Binding::of);
    private final Memory<Matched<P>> knownPolicies;

    /**
     * @param plural of the policies
     * @param bindings plural of their bindings
     * @param compiler adds to the errors what is wrong with expressions
     */
    BoundPolicies(
            ResourceRegistry registry,
            String plural,
            String bindings,
            BiFunction<ObjectNode, FieldErrors, P> compiler) {
        this.registry = registry;
        this.policies = plural;
        this.bindings = bindings;
        this.compiler = compiler;
        this.knownPolicies = new Memory<>(this::read);
    }

    private Matched<P> read(ObjectNode policy) {
        return new Matched<>(
                WriteMatcher.ofPolicy(policy.path("spec").path("matchConstraints")),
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
                    kind.group(), kind.kind(), Meta.name(policy), errors.causes());
        }
    }

    /** The policies about a write, by their names and those of their bindings. */
    List<Bound<P>> find(Subject subject) {
        Resource resource = registry.current().require(GROUP, "v1", bindings);
        List<CachedObject> all = resource.cache().withOwnWrites().all(resource.prefix(""));
        knownBindings.keep(all);
        if (all.isEmpty()) {
            return List.of();
        }
        Resource holder = registry.current().require(GROUP, "v1", policies);
        var snapshot = holder.cache().withOwnWrites();
        knownPolicies.keep(snapshot.all(holder.prefix("")));
        var found = new ArrayList<Bound<P>>();
        for (CachedObject each : all) {
            Binding binding = knownBindings.get(each);
            CachedObject policy = snapshot.get(holder.key("", binding.policyName()));
            if (policy == null || binding.match().match(subject) == null) {
                continue;
            }
            Matched<P> matched = knownPolicies.get(policy);
            Resource version = matched.match().match(subject);
            if (version != null) {
                found.add(new Bound<>(binding.policyName(), matched.policy(), binding, version));
            }
        }
        found.sort(Comparator.comparing(Bound::policyName));
        return found;
    }
}
