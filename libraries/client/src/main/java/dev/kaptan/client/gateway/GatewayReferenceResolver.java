package dev.kaptan.client.gateway;

import dev.kaptan.client.cache.ObjectKey;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1beta1.ReferenceGrant;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;
import java.util.function.Function;

/** What Gateways and routes refer to, and whether they may (GEP-709). */
public final class GatewayReferenceResolver {

    static final String GROUP = "gateway.networking.k8s.io";

    private final Collection<ReferenceGrant> grants;
    private final Function<ObjectKey, @Nullable Service> services;
    private final Function<String, Map<String, String>> labels;

    /**
     * @param services finds a Service, or null if there is none
     * @param labels of a namespace
     */
    public GatewayReferenceResolver(
            Collection<ReferenceGrant> grants,
            Function<ObjectKey, @Nullable Service> services,
            Function<String, Map<String, String>> labels) {
        this.grants = grants;
        this.services = services;
        this.labels = labels;
    }

    @Nullable Service service(ObjectKey key) {
        return services.apply(key);
    }

    Map<String, String> labelsOf(String namespace) {
        return labels.apply(namespace);
    }

    /**
     * Null if an object may refer to another one.
     *
     * @param kind of this API that refers
     * @param namespace of the object that refers
     * @param toKind of the core group
     */
    @Nullable GatewayProblem refusal(String kind, String namespace, String toKind, ObjectKey to) {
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
        return grant.getSpec() != null // the definition does not require one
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
