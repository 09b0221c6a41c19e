package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ReferencedObjects;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSet;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TCPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TLSRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.UDPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1beta1.ReferenceGrant;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Watches all objects that affect the behavior of Gateways. */
public final class GatewayApiInformers {

    private final Informer<Gateway> gateways;
    private final Informer<HTTPRoute> httpRoutes;

    // The CRDs of an older release may lack these kinds.
    private final Informer<GRPCRoute> grpcRoutes;
    private final Informer<TLSRoute> tlsRoutes;
    private final Informer<TCPRoute> tcpRoutes;
    private final Informer<UDPRoute> udpRoutes;
    private final Informer<ListenerSet> listenerSets;
    private final Informer<BackendTLSPolicy> policies;

    /** Watches ReferenceGrants as v1beta1, which every Gateway API release serves. */
    private final Informer<ReferenceGrant> grants;

    private final Informer<Namespace> namespaces;
    private final Informer<Service> services;
    private final List<Informer<?>> all;
    private final ReferencedObjects<ConfigMap> configMaps;

    /**
     * @param informers the informers for everything except Services
     * @param serviceInformers informers with permission to read Services
     * @param changed called on every change; must not block
     */
    public GatewayApiInformers(
            SharedInformers informers, SharedInformers serviceInformers, Runnable changed) {
        this.gateways = informers.of(Gateway.class);
        this.httpRoutes = informers.of(HTTPRoute.class);
        this.grpcRoutes = informers.ofOptional(GRPCRoute.class);
        this.tlsRoutes = informers.ofOptional(TLSRoute.class);
        this.tcpRoutes = informers.ofOptional(TCPRoute.class);
        this.udpRoutes = informers.ofOptional(UDPRoute.class);
        this.listenerSets = informers.ofOptional(ListenerSet.class);
        this.policies = informers.ofOptional(BackendTLSPolicy.class);
        this.configMaps = new ReferencedObjects<>(() -> informers, ConfigMap.class, changed);
        this.grants = informers.of(ReferenceGrant.class);
        this.namespaces = informers.of(Namespace.class);
        this.services = serviceInformers.of(Service.class);
        this.all =
                List.of(
                        gateways,
                        httpRoutes,
                        grpcRoutes,
                        tlsRoutes,
                        tcpRoutes,
                        udpRoutes,
                        listenerSets,
                        policies,
                        grants,
                        namespaces,
                        services);
        all.forEach(each -> each.handle(InformerEventHandler.onAny(any -> changed.run())));
    }

    /** Returns whether all informer caches have synced. */
    public boolean synced() {
        return all.stream().allMatch(Informer::synced);
    }

    public Collection<Gateway> gateways() {
        return gateways.store().list();
    }

    public Collection<ListenerSet> listenerSets() {
        return listenerSets.store().list();
    }

    /**
     * Returns the routes of all kinds, oldest first. A route that cannot be resolved has no rules,
     * so that it still keeps its hostnames from other routes.
     */
    public List<ResolvedRoute> routes(
            GatewayReferenceResolver references, ObjectIsolation<HasMetadata> isolation) {
        var routes = new ArrayList<GatewayRoute>();
        isolation.forEach(httpRoutes.store().list(), each -> routes.add(GatewayRoute.of(each)));
        isolation.forEach(grpcRoutes.store().list(), each -> routes.add(GatewayRoute.of(each)));
        isolation.forEach(tlsRoutes.store().list(), each -> routes.add(GatewayRoute.of(each)));
        isolation.forEach(tcpRoutes.store().list(), each -> routes.add(GatewayRoute.of(each)));
        isolation.forEach(udpRoutes.store().list(), each -> routes.add(GatewayRoute.of(each)));
        routes.sort(Comparator.comparing(GatewayRoute::object, GatewayRoute.BY_AGE));
        return routes.stream()
                .map(route ->
                        Objects.requireNonNullElseGet(
                                isolation.call(
                                        route.object(), () -> ResolvedRoute.of(route, references)),
                                () -> new ResolvedRoute(route, List.of(), List.of())))
                .toList();
    }

    public Collection<BackendTLSPolicy> policies() {
        return policies.store().list();
    }

    /** Returns the policies for one sync, which must end with {@link #endSync}. */
    public BackendTlsPolicies backendTls() {
        return new BackendTlsPolicies(policies(), configMaps::get);
    }

    /**
     * Stops watching the ConfigMaps that this sync did not need.
     *
     * @return false if a ConfigMap may have seemed missing because its informer has not synced
     */
    public boolean endSync() {
        return configMaps.endSync();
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
