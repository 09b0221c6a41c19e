package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.http.EndpointBalancer;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.NetworkPolicyCheck;
import dev.kaptan.network.http.StreamRouter;
import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.proxy.HostProxyRegistry;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayApiInformers;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayServiceMetadata;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedListener;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.routing.gateway.RouteKind;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves the cluster's Gateways on this host. It starts watching Gateway API resources only once a
 * Service for a Gateway exists.
 */
public final class GatewayProxy implements AutoCloseable {

    private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(50);

    /** The single work queue key for all changes. */
    private enum SyncKey {
        ROUTES
    }

    /** The HTTP server and per-Gateway listeners, which exist only while a Gateway is served. */
    private record ActiveProxy(HttpProxyServer server, Map<String, GatewayListeners> gateways) {}

    private final SharedInformers informers;
    private final Supplier<SharedInformers> clusterInformers;
    private final @Nullable TlsSecretCache secrets;
    private final HostProxyRegistry serviceProxy;
    private final NetworkPolicyCheck policyCheck;
    private final WarningEventReporter warningEvents;
    private final ObjectIsolation<HasMetadata> isolation;
    private final Informer<Service> services;
    private final Controller<SyncKey> controller;
    private final Runnable changed = this::enqueue;
    private @Nullable GatewayApiInformers objects;
    private @Nullable EndpointBalancer endpointBalancer;
    private @Nullable ActiveProxy activeProxy;

    /**
     * Creates the proxy.
     *
     * @param clusterInformers opens informers that may read Gateways, routes, ReferenceGrants and
     *     Namespaces
     * @param secrets the TLS Secrets, or null to disable HTTPS
     * @param serviceProxy routes the traffic of each Gateway's Service to this proxy
     * @param policyCheck checks NetworkPolicies for requests to Pods
     */
    public GatewayProxy(
            SharedInformers informers,
            Supplier<SharedInformers> clusterInformers,
            @Nullable TlsSecretCache secrets,
            ControllerFactory controllers,
            EventRecorder events,
            HostProxyRegistry serviceProxy,
            NetworkPolicyCheck policyCheck) {
        this.informers = informers;
        this.clusterInformers = clusterInformers;
        this.secrets = secrets;
        this.serviceProxy = serviceProxy;
        this.policyCheck = policyCheck;
        this.warningEvents = new WarningEventReporter(events::warning, InstantSource.system());
        this.isolation = events.skips().isolation();
        this.services = informers.of(Service.class);
        this.controller = controllers.controller("gateway_proxy", 1, syncKey -> sync());
    }

    /** Starts the proxy and returns immediately. */
    public void start() {
        services.handle(
                InformerEventHandler.onAny(service -> {
                    if (GatewayServiceMetadata.ownerOf(service) != null) {
                        enqueue();
                    }
                }));
        controller.start();
    }

    private void enqueue() {
        controller.queue().add(SyncKey.ROUTES);
    }

    private ReconcileResult sync() {
        if (!services.synced()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        var owned = new HashSet<String>();
        for (var service : services.store().list()) {
            var owner = GatewayServiceMetadata.ownerOf(service);
            if (owner != null) {
                owned.add(owner);
            }
        }
        if (owned.isEmpty()) {
            stop();
            return ReconcileResult.done();
        }
        var gatewayInformers = watch();
        if (!gatewayInformers.synced()) {
            return ReconcileResult.retry(); // indefinitely, if the CRDs were deleted
        }
        serve(gatewayInformers, owned);
        boolean complete = isolation.endSync();
        if (secrets != null && !secrets.synced()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        return complete ? ReconcileResult.done() : ReconcileResult.retry();
    }

    private GatewayApiInformers watch() {
        var gatewayInformers = objects;
        if (gatewayInformers == null) {
            gatewayInformers = new GatewayApiInformers(clusterInformers.get(), informers, changed);
            objects = gatewayInformers;
        }
        return gatewayInformers;
    }

    /**
     * Configures the listeners of each Gateway.
     *
     * @param owned the UIDs of the Gateways that have a Service
     */
    private void serve(GatewayApiInformers gatewayInformers, Set<String> owned) {
        var references = gatewayInformers.references();
        var routes = gatewayInformers.routes(references, isolation);
        var plans = new HashMap<String, ResolvedGateway>();
        isolation.forEach(
                gatewayInformers.gateways(),
                gateway -> {
                    if (owned.contains(gateway.getMetadata().getUid())) {
                        plans.put(
                                gateway.getMetadata().getUid(),
                                ResolvedGateway.of(
                                        gateway, gatewayInformers.listenerSets(), references));
                    }
                });
        watchSecrets(
                plans.values().stream()
                        .flatMap(plan -> plan.served().stream())
                        .anyMatch(ResolvedListener::secure));
        var now = ensureRunning();
        closeAllBut(now, plans.keySet()); // first, because a new Gateway may have an old one's name
        var policies = gatewayInformers.backendTls();
        var served = new HashSet<String>();
        plans.forEach((uid, plan) ->
                isolation.run(
                        plan.gateway(),
                        () -> {
                            var contents = ports(plan, routes, references, policies);
                            now.gateways()
                                    .computeIfAbsent(
                                            uid,
                                            _ ->
                                                    new GatewayListeners(
                                                            GatewayServiceMetadata.keyOf(
                                                                    plan.gateway()),
                                                            now.server(),
                                                            serviceProxy))
                                    .update(contents);
                            served.add(uid);
                        }));
        // A Gateway that failed is closed too, because its old routes may have been withdrawn.
        closeAllBut(now, served);
        warningEvents.endSync();
        gatewayInformers.endSync(); // a ConfigMap that appears later causes another sync
    }

    private static void closeAllBut(ActiveProxy proxy, Set<String> uids) {
        for (var uid : List.copyOf(proxy.gateways().keySet())) {
            var closed = uids.contains(uid) ? null : proxy.gateways().remove(uid);
            if (closed != null) {
                closed.close();
            }
        }
    }

    private Map<GatewayListeners.Port, GatewayListeners.PortConfig> ports(
            ResolvedGateway plan,
            List<ResolvedRoute> routes,
            GatewayReferenceResolver references,
            BackendTlsPolicies policies) {
        IntUnaryOperator random = bound -> ThreadLocalRandom.current().nextInt(bound);
        var ports = new HashMap<GatewayListeners.Port, GatewayListeners.PortConfig>();
        GatewayPortRouter.of(plan, routes, references, policies, random, isolation)
                .forEach((port, router) -> {
                    var identities = identities(plan, port);
                    ports.put(
                            new GatewayListeners.Port(port, false),
                            identities == null
                                    ? new GatewayListeners.PortConfig.Http(router)
                                    : new GatewayListeners.PortConfig.Https(
                                            router, identities, hostnames(plan, port)));
                });
        for (var kind : List.of(RouteKind.TLS, RouteKind.TCP, RouteKind.UDP)) {
            StreamPortRouter.of(kind, plan, routes, references, random, isolation)
                    .forEach((port, router) ->
                            ports.put(
                                    new GatewayListeners.Port(port, kind == RouteKind.UDP),
                                    streamConfig(kind, router)));
        }
        return ports;
    }

    private static GatewayListeners.PortConfig streamConfig(RouteKind kind, StreamRouter router) {
        return switch (kind) {
            case TCP -> new GatewayListeners.PortConfig.Tcp(router);
            case UDP -> new GatewayListeners.PortConfig.Udp(router);
            default -> new GatewayListeners.PortConfig.Passthrough(router);
        };
    }

    private static Set<String> hostnames(ResolvedGateway plan, int port) {
        return plan.listeners().stream()
                .filter(each -> each.listener().getPort() == port)
                .map(ResolvedListener::host)
                .collect(Collectors.toSet());
    }

    private void watchSecrets(boolean desired) {
        if (secrets != null && desired) {
            secrets.subscribe(changed);
        } else if (secrets != null) {
            secrets.unsubscribe(changed);
        }
    }

    private ActiveProxy ensureRunning() {
        var now = activeProxy;
        if (now == null) {
            var pods = endpointBalancer;
            if (pods == null) {
                pods = new EndpointBalancer(informers, new SplittableRandom());
                endpointBalancer = pods;
            }
            var server =
                    new HttpProxyServer(pods, policyCheck)
                            .listeningAt(serviceProxy.bridgeAddresses());
            now = new ActiveProxy(server, new HashMap<>());
            activeProxy = now;
        }
        return now;
    }

    /** Returns a port's certificates by listener hostname, or null for plain HTTP. */
    private @Nullable Map<String, TlsCertificate> identities(ResolvedGateway plan, int port) {
        var found = new HashMap<String, TlsCertificate>();
        boolean secure = false;
        for (var listener : plan.served()) {
            var certificate = listener.certificate();
            if (listener.listener().getPort() == port && certificate != null) {
                secure = true;
                try {
                    var tlsCertificate = secrets == null ? null : secrets.find(certificate);
                    if (tlsCertificate != null) {
                        found.put(listener.host(), tlsCertificate);
                    }
                } catch (IllegalArgumentException e) {
                    warningEvents.add(
                            plan.gateway(), "BadCertificate", String.valueOf(e.getMessage()));
                }
            }
        }
        return secure ? found : null;
    }

    private void stop() {
        var current = activeProxy;
        if (current != null) {
            activeProxy = null;
            current.gateways().values().forEach(GatewayListeners::close);
            current.server().close();
            watchSecrets(false);
            if (objects != null) {
                objects.endSync();
            }
        }
    }

    @Override
    public void close() {
        controller.close();
        stop();
    }
}
