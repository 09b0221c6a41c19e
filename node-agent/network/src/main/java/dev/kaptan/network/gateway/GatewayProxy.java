package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.Handler;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.gateway.GatewayObjects;
import dev.kaptan.client.gateway.GatewayPlan;
import dev.kaptan.client.gateway.GatewayService;
import dev.kaptan.client.gateway.ListenerPlan;
import dev.kaptan.client.gateway.RoutePlan;
import dev.kaptan.client.work.Controller;
import dev.kaptan.client.work.Controllers;
import dev.kaptan.client.work.Outcome;
import dev.kaptan.network.complaint.Complaints;
import dev.kaptan.network.http.Backends;
import dev.kaptan.network.http.CertificateSecrets;
import dev.kaptan.network.http.Guard;
import dev.kaptan.network.http.Identity;
import dev.kaptan.network.http.ProxyServer;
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
    private enum Work {
        ROUTES
    }

    /** What there is while a Gateway is served. */
    private record Running(ProxyServer server, Map<String, OpenGateway> gateways) {}

    private final Informers informers;
    private final Supplier<Informers> wide;
    private final @Nullable CertificateSecrets secrets;
    private final ServiceProxy entrance;
    private final Guard guard;
    private final Complaints complaints;
    private final Informer<Service> services;
    private final Controller<Work> controller;
    private final Runnable changed = this::wake;
    private @Nullable GatewayObjects objects;
    private @Nullable Backends backends;
    private @Nullable Running running;

    /**
     * @param wide opens informers that may read Gateways, routes, grants and Namespaces
     * @param secrets null serves no HTTPS
     * @param entrance leads packets to the server
     * @param guard lets requests through to Pods
     */
    public GatewayProxy(
            Informers informers,
            Supplier<Informers> wide,
            @Nullable CertificateSecrets secrets,
            Controllers controllers,
            EventRecorder events,
            ServiceProxy entrance,
            Guard guard) {
        this.informers = informers;
        this.wide = wide;
        this.secrets = secrets;
        this.entrance = entrance;
        this.guard = guard;
        this.complaints = new Complaints(events::warning, InstantSource.system());
        this.services = informers.of(Service.class);
        this.controller = controllers.controller("gateway_proxy", 1, work -> follow());
    }

    /** Returns at once. */
    public void start() {
        services.handle(
                Handler.onAny(service -> {
                    if (GatewayService.ownerOf(service) != null) {
                        wake();
                    }
                }));
        controller.start();
    }

    private void wake() {
        controller.queue().add(Work.ROUTES);
    }

    private Outcome follow() {
        if (!services.synced()) {
            return Outcome.again(FIRST_LISTS);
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
            return Outcome.done();
        }
        var known = watch();
        if (!known.synced()) {
            return Outcome.retry(); // for ever, if somebody has removed the definitions
        }
        serve(known, owned);
        return secrets == null || secrets.synced() ? Outcome.done() : Outcome.again(FIRST_LISTS);
    }

    private GatewayObjects watch() {
        var known = objects;
        if (known == null) {
            known = new GatewayObjects(wide.get(), informers, changed);
            objects = known;
        }
        return known;
    }

    /**
     * @param owned uids of the Gateways that have a Service
     */
    private void serve(GatewayObjects known, Set<String> owned) {
        var references = known.references();
        var routes =
                known.routes().stream()
                        .map(each -> RoutePlan.of(each, references))
                        .sorted(PortRoutes.BY_AGE)
                        .toList();
        var plans = new HashMap<String, GatewayPlan>();
        for (var gateway : known.gateways()) {
            if (owned.contains(gateway.getMetadata().getUid())) {
                plans.put(gateway.getMetadata().getUid(), GatewayPlan.of(gateway, references));
            }
        }
        followSecrets(
                plans.values().stream()
                        .flatMap(plan -> plan.served().stream())
                        .anyMatch(ListenerPlan::secure));
        var now = run();
        for (var gone : new HashSet<>(now.gateways().keySet())) {
            var closed = plans.containsKey(gone) ? null : now.gateways().remove(gone);
            if (closed != null) {
                closed.close();
            }
        }
        plans.forEach((uid, plan) -> {
            var contents = new HashMap<Integer, OpenGateway.Content>();
            PortRoutes.of(
                            plan,
                            routes,
                            references,
                            bound -> ThreadLocalRandom.current().nextInt(bound))
                    .forEach((port, router) ->
                            contents.put(
                                    port, new OpenGateway.Content(router, identities(plan, port))));
            now.gateways()
                    .computeIfAbsent(
                            uid,
                            absent ->
                                    new OpenGateway(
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

    private Running run() {
        var now = running;
        if (now == null) {
            var pods = backends;
            if (pods == null) {
                pods = new Backends(informers, new SplittableRandom());
                backends = pods;
            }
            var server = new ProxyServer(pods, guard).listeningAt(entrance.bridgeAddress());
            now = new Running(server, new HashMap<>());
            running = now;
        }
        return now;
    }

    /** The certificates of a port by the hosts of its listeners; null for plain HTTP. */
    private @Nullable Map<String, Identity> identities(GatewayPlan plan, int port) {
        var found = new HashMap<String, Identity>();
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
            current.gateways().values().forEach(OpenGateway::close);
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
