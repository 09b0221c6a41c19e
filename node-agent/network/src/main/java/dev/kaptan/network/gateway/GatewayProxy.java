package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.gateway.GatewayApiInformers;
import dev.kaptan.client.gateway.GatewayService;
import dev.kaptan.client.gateway.ResolvedGateway;
import dev.kaptan.client.gateway.ResolvedListener;
import dev.kaptan.client.gateway.ResolvedRoute;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.network.event.WarningEvents;
import dev.kaptan.network.http.EndpointBalancer;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.NetworkPolicyCheck;
import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.proxy.ServiceProxy;

import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Serves the cluster's Gateways on this host. Until the first one has its Service, nothing is
 * followed but Services, which the host follows anyway.
 */
public final class GatewayProxy implements AutoCloseable {

    private static final Duration FIRST_LISTS = Duration.ofMillis(50);

    /** All changes are one piece of work. */
    private enum SyncKey {
        ROUTES
    }

    /** What there is while a Gateway is served. */
    private record ActiveProxy(HttpProxyServer server, Map<String, GatewayListeners> gateways) {}

    private final SharedInformers informers;
    private final Supplier<SharedInformers> wide;
    private final @Nullable TlsSecretCache secrets;
    private final ServiceProxy entrance;
    private final NetworkPolicyCheck guard;
    private final WarningEvents complaints;
    private final Informer<Service> services;
    private final Controller<SyncKey> controller;
    private final Runnable changed = this::wake;
    private @Nullable GatewayApiInformers objects;
    private @Nullable EndpointBalancer backends;
    private @Nullable ActiveProxy running;

    /**
     * @param wide opens informers that may read Gateways, routes, grants and Namespaces
     * @param secrets null serves no HTTPS
     * @param entrance leads packets to the server
     * @param guard lets requests through to Pods
     */
    public GatewayProxy(
            SharedInformers informers,
            Supplier<SharedInformers> wide,
            @Nullable TlsSecretCache secrets,
            ControllerFactory controllers,
            EventRecorder events,
            ServiceProxy entrance,
            NetworkPolicyCheck guard) {
        this.informers = informers;
        this.wide = wide;
        this.secrets = secrets;
        this.entrance = entrance;
        this.guard = guard;
        this.complaints = new WarningEvents(events::warning, InstantSource.system());
        this.services = informers.of(Service.class);
        this.controller = controllers.controller("gateway_proxy", 1, work -> follow());
    }

    /** Returns at once. */
    public void start() {
        services.handle(
                InformerEventHandler.onAny(service -> {
                    if (GatewayService.ownerOf(service) != null) {
                        wake();
                    }
                }));
        controller.start();
    }

    private void wake() {
        controller.queue().add(SyncKey.ROUTES);
    }

    private ReconcileResult follow() {
        if (!services.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        var owned = new HashSet<String>();
        for (var service : services.store().list()) {
            var owner = GatewayService.ownerOf(service);
            if (owner != null) {
                owned.add(owner);
            }
        }
        if (owned.isEmpty()) {
            stop();
            return ReconcileResult.done();
        }
        var known = watch();
        if (!known.synced()) {
            return ReconcileResult.retry(); // for ever, if somebody has removed the definitions
        }
        serve(known, owned);
        return secrets == null || secrets.synced() ? ReconcileResult.done() : ReconcileResult.again(FIRST_LISTS);
    }

    private GatewayApiInformers watch() {
        var known = objects;
        if (known == null) {
            known = new GatewayApiInformers(wide.get(), informers, changed);
            objects = known;
        }
        return known;
    }

    /**
     * @param owned uids of the Gateways that have a Service
     */
    private void serve(GatewayApiInformers known, Set<String> owned) {
        var references = known.references();
        var routes =
                known.routes().stream()
                        .map(each -> ResolvedRoute.of(each, references))
                        .sorted(GatewayPortRouter.BY_AGE)
                        .toList();
        var plans = new HashMap<String, ResolvedGateway>();
        for (var gateway : known.gateways()) {
            if (owned.contains(gateway.getMetadata().getUid())) {
                plans.put(gateway.getMetadata().getUid(), ResolvedGateway.of(gateway, references));
            }
        }
        followSecrets(
                plans.values().stream()
                        .flatMap(plan -> plan.served().stream())
                        .anyMatch(ResolvedListener::secure));
        var now = run();
        for (var gone : new HashSet<>(now.gateways().keySet())) {
            var closed = plans.containsKey(gone) ? null : now.gateways().remove(gone);
            if (closed != null) {
                closed.close();
            }
        }
        plans.forEach((uid, plan) -> {
            var contents = new HashMap<Integer, GatewayListeners.PortConfig>();
            GatewayPortRouter.of(
                            plan,
                            routes,
                            references,
                            bound -> ThreadLocalRandom.current().nextInt(bound))
                    .forEach((port, router) ->
                            contents.put(
                                    port, new GatewayListeners.PortConfig(router, identities(plan, port))));
            now.gateways()
                    .computeIfAbsent(
                            uid,
                            absent ->
                                    new GatewayListeners(
                                            GatewayService.keyOf(plan.gateway()),
                                            now.server(),
                                            entrance))
                    .update(contents);
        });
        complaints.end();
    }

    private void followSecrets(boolean wanted) {
        if (secrets != null && wanted) {
            secrets.follow(changed);
        } else if (secrets != null) {
            secrets.leave(changed);
        }
    }

    private ActiveProxy run() {
        var now = running;
        if (now == null) {
            var pods = backends;
            if (pods == null) {
                pods = new EndpointBalancer(informers, new SplittableRandom());
                backends = pods;
            }
            var server = new HttpProxyServer(pods, guard).listeningAt(entrance.bridgeAddress());
            now = new ActiveProxy(server, new HashMap<>());
            running = now;
        }
        return now;
    }

    /** The certificates of a port by the hosts of its listeners; null for plain HTTP. */
    private @Nullable Map<String, TlsCertificate> identities(ResolvedGateway plan, int port) {
        var found = new HashMap<String, TlsCertificate>();
        boolean secure = false;
        for (var listener : plan.served()) {
            var certificate = listener.certificate();
            if (listener.listener().getPort() == port && certificate != null) {
                secure = true;
                try {
                    var identity = secrets == null ? null : secrets.find(certificate);
                    if (identity != null) {
                        found.put(listener.host(), identity);
                    }
                } catch (IllegalArgumentException e) {
                    complaints.add(
                            plan.gateway(), "BadCertificate", String.valueOf(e.getMessage()));
                }
            }
        }
        return secure ? found : null;
    }

    private void stop() {
        var current = running;
        if (current != null) {
            running = null;
            current.gateways().values().forEach(GatewayListeners::close);
            current.server().close();
            followSecrets(false);
        }
    }

    @Override
    public void close() {
        controller.close();
        stop();
    }
}
