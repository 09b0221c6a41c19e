package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1beta1.ReferenceGrant;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;
import java.util.function.Function;

/**
 * Resolves the references of Gateways and routes and checks them against ReferenceGrants (GEP-709).
 */
public final class GatewayReferenceResolver {

    static final String GROUP = "gateway.networking.k8s.io";

    private final Collection<ReferenceGrant> grants;
    private final Function<ObjectKey, @Nullable Service> services;
    private final Function<String, Map<String, String>> labels;

    /**
     * @param services looks up a Service, returning null if it does not exist
     * @param labels looks up the labels of a namespace
     */
    public GatewayReferenceResolver(
            Collection<ReferenceGrant> grants,
            Function<ObjectKey, @Nullable Service> services,
            Function<String, Map<String, String>> labels) {
        this.grants = grants;
        this.services = services;
        this.labels = labels;
    }

    /** Returns a Service, or null if it does not exist. */
    public @Nullable Service service(ObjectKey key) {
        return services.apply(key);
    }

    Map<String, String> labelsOf(String namespace) {
        return labels.apply(namespace);
    }

    /**
     * Returns why a reference is not permitted, or null if it is.
     *
     * @param kind the Gateway API kind of the referring object
     * @param namespace the namespace of the referring object
     * @param toKind the target's kind in the core group
     */
    @Nullable GatewayProblem checkPermitted(
            String kind, String namespace, String toKind, ObjectKey to) {
        boolean permitted =
                namespace.equals(to.namespace())
                        || grants.stream()
                                .filter(each ->
                                        each.getMetadata()
                                                .getNamespace()
                                                .equals(to.requiredNamespace()))
                                .anyMatch(
                                        each -> permits(each, kind, namespace, toKind, to.name()));
        return permitted
                ? null
                : new GatewayProblem(
                        "RefNotPermitted",
                        "no ReferenceGrant in namespace %s lets a %s of namespace %s refer to %s %s"
                                .formatted(to.namespace(), kind, namespace, toKind, to.name()));
    }

    private static boolean permits(
            ReferenceGrant grant, String kind, String namespace, String toKind, String name) {
        return grant.getSpec() != null // the CRD does not require a spec
                && grant.getSpec().getFrom().stream()
                        .anyMatch(from ->
                                GROUP.equals(from.getGroup())
                                        && kind.equals(from.getKind())
                                        && namespace.equals(from.getNamespace()))
                && grant.getSpec().getTo().stream()
                        .anyMatch(to ->
                                requireNonNullElse(to.getGroup(), "").isEmpty()
                                        && toKind.equals(to.getKind())
                                        && (to.getName() == null || to.getName().equals(name)));
    }
}
