package dev.kaptan.client.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1beta1.ReferenceGrant;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;

/** Watches all objects that affect the behavior of Gateways. */
public final class GatewayApiInformers {

    private final Informer<Gateway> gateways;
    private final Informer<HTTPRoute> routes;

    /** Watches ReferenceGrants as v1beta1, which every Gateway API release serves. */
    private final Informer<ReferenceGrant> grants;

    private final Informer<Namespace> namespaces;
    private final Informer<Service> services;

    /**
     * @param informers the informers for everything except Services
     * @param serviceInformers informers with permission to read Services
     * @param changed called on every change; must not block
     */
    public GatewayApiInformers(
            SharedInformers informers, SharedInformers serviceInformers, Runnable changed) {
        this.gateways = informers.of(Gateway.class);
        this.routes = informers.of(HTTPRoute.class);
        this.grants = informers.of(ReferenceGrant.class);
        this.namespaces = informers.of(Namespace.class);
        this.services = serviceInformers.of(Service.class);
        Stream.of(gateways, routes, grants, namespaces, services)
                .forEach(each -> each.handle(InformerEventHandler.onAny(any -> changed.run())));
    }

    /** Returns whether all informer caches have synced. */
    public boolean synced() {
        return Stream.of(gateways, routes, grants, namespaces, services).allMatch(Informer::synced);
    }

    public Collection<Gateway> gateways() {
        return gateways.store().list();
    }

    public Collection<HTTPRoute> routes() {
        return routes.store().list();
    }

    public GatewayReferenceResolver references() {
        return new GatewayReferenceResolver(
                grants.store().list(),
                key -> services.store().get(key),
                namespace -> {
                    var known = namespaces.store().get(null, namespace);
                    return known == null
                            ? Map.of()
                            : requireNonNullElse(known.getMetadata().getLabels(), Map.of());
                });
    }
}
