package dev.kaptan.client.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1beta1.ReferenceGrant;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;

/** Follows all objects that decide what Gateways do. */
public final class GatewayApiInformers {

    private final Informer<Gateway> gateways;
    private final Informer<HTTPRoute> routes;

    /** In the version that every release of the API has. */
    private final Informer<ReferenceGrant> grants;

    private final Informer<Namespace> namespaces;
    private final Informer<Service> services;

    /**
     * @param informers may read all but Services
     * @param ofServices may read Services
     * @param changed told of every change; must not block
     */
    public GatewayApiInformers(SharedInformers informers, SharedInformers ofServices, Runnable changed) {
        this.gateways = informers.of(Gateway.class);
        this.routes = informers.of(HTTPRoute.class);
        this.grants = informers.of(ReferenceGrant.class);
        this.namespaces = informers.of(Namespace.class);
        this.services = ofServices.of(Service.class);
        Stream.of(gateways, routes, grants, namespaces, services)
                .forEach(each -> each.handle(InformerEventHandler.onAny(any -> changed.run())));
    }

    /** Whether everything is known. */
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
