package dev.kaptan.network.ingress;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ReferencedObjects;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.http.BackendSelector;
import dev.kaptan.network.http.EndpointBalancer;
import dev.kaptan.network.http.ExternalNameSelector;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.NetworkPolicyCheck;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.SniKeyManager;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.proxy.HostProxyEndpoint;
import dev.kaptan.network.proxy.HostProxyRegistry;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.routing.ingress.IngressClasses;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Serves the cluster's Ingresses on this host while any exist. Traffic arrives through the Service
 * {@link #SERVICE}, which has no endpoints of its own.
 */
public final class IngressProxy implements AutoCloseable {

    /**
     * The Service that receives all Ingress traffic. A controller creates it once an Ingress
     * exists.
     */
    public static final ObjectKey SERVICE = new ObjectKey("kube-system", "kaptan-ingress");

    private static final Logger LOG = LoggerFactory.getLogger(IngressProxy.class);

    private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(50);

    /** The single work queue key for all changes. */
    private enum SyncKey {
        ROUTES
    }

    private final SharedInformers informers;
    private final IngressCertificates certificates;
    private final @Nullable ReferencedObjects<Secret> authSecrets;
    private final WarningEventReporter warningEvents;
    private final ObjectIsolation<HasMetadata> isolation;
    private final HostProxyRegistry serviceProxy;
    private final NetworkPolicyCheck policyCheck;
    private final Informer<Ingress> ingresses;
    private final Controller<SyncKey> controller;
    private volatile IngressRouter routes = IngressRouter.NONE;

    private volatile boolean externalNames;

    /** The Services that Ingresses use as backends. */
    private volatile Set<ObjectKey> backendServices = Set.of();

    private @Nullable IngressInformers ingressInformers;
    private @Nullable HttpProxyServer server;

    /** The informers that are started only once an Ingress exists. */
    private record IngressInformers(
            Informer<IngressClass> classes,
            Informer<Service> services,
            BackendSelector backends,
            TrafficState traffic) {}

    /**
     * Creates the proxy.
     *
     * @param serviceProxy routes the traffic of {@link #SERVICE} to this proxy
     * @param policyCheck checks NetworkPolicies for requests to Pods
     * @param secrets the TLS Secrets, or null to disable HTTPS
     */
    public IngressProxy(
            SharedInformers informers,
            @Nullable TlsSecretCache secrets,
            ControllerFactory controllers,
            EventRecorder events,
            HostProxyRegistry serviceProxy,
            NetworkPolicyCheck policyCheck) {
        this.informers = informers;
        this.warningEvents = new WarningEventReporter(events::warning, InstantSource.system());
        this.isolation = events.skips().isolation();
        this.serviceProxy = serviceProxy;
        this.policyCheck = policyCheck;
        this.ingresses = informers.of(Ingress.class);
        this.controller = controllers.controller("ingress_proxy", 1, syncKey -> sync());
        this.certificates = new IngressCertificates(secrets, this::enqueue, isolation);
        this.authSecrets = secrets == null ? null : secrets.otherSecrets(this::enqueue);
    }

    /** Starts the proxy and returns immediately. */
    public void start() {
        ingresses.handle(InformerEventHandler.onAny(ingress -> enqueue()));
        controller.start();
    }

    private void enqueue() {
        controller.queue().add(SyncKey.ROUTES);
    }

    private ReconcileResult sync() {
        if (!ingresses.synced()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        if (ingresses.store().size() == 0) {
            stop();
            return ReconcileResult.done();
        }
        var watches = watch();
        if (!watches.classes().synced() || !watches.services().synced()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        var classes = watches.classes().store().list();
        var served = new ArrayList<Ingress>();
        isolation.forEach(
                ingresses.store().list(),
                each -> {
                    if (IngressClasses.isServed(each, classes)) {
                        served.add(each);
                    }
                });
        if (served.isEmpty()) {
            stop();
            return ReconcileResult.done();
        }
        externalNames = IngressBackendValidator.allowExternalNames(classes);
        var owners = IngressHostOwnership.of(served);
        routes =
                IngressRouter.of(
                        owners, this::authSecret, watches.traffic(), this::report, isolation);
        releaseAuthSecrets();
        if (server == null) {
            server = serve(watches.backends());
        }
        certificates.update(
                owners,
                (ingress, message) -> warningEvents.add(ingress, "BadCertificate", message));
        isolation.forEach(served, each -> reportConflicts(each, owners));
        var backends = new HashSet<ObjectKey>();
        isolation.forEach(
                served, each -> validateBackends(each, watches.services().store()::get, backends));
        backendServices = Set.copyOf(backends);
        boolean complete = isolation.endSync();
        boolean hasWarnings = warningEvents.endSync();
        if (!certificates.synced()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        if (hasWarnings) {
            return ReconcileResult.requeueAfter(WarningEventReporter.GRACE_PERIOD);
        }
        return complete ? ReconcileResult.done() : ReconcileResult.retry();
    }

    private Secret authSecret(ObjectKey key) {
        if (authSecrets == null) {
            throw new IllegalArgumentException("this host may not read Secrets");
        }
        var secret = authSecrets.get(key);
        if (secret == null) {
            throw new IllegalArgumentException("it does not exist");
        }
        return secret;
    }

    private void releaseAuthSecrets() {
        if (authSecrets != null) {
            authSecrets.endSync();
        }
    }

    private void report(Ingress ingress, String reason, String message) {
        if (reason.equals(IngressProblems.BAD_AUTH_SECRET)
                || reason.equals(IngressProblems.BAD_CANARY)) {
            // The other object may be created next, or its informer may not have synced yet.
            warningEvents.addIfPersistent(ingress, reason, message);
        } else {
            warningEvents.add(ingress, reason, message);
        }
    }

    private void reportConflicts(Ingress ingress, IngressHostOwnership owners) {
        var hosts = owners.conflicts(ingress);
        if (!hosts.isEmpty()) {
            warningEvents.add(
                    ingress,
                    "HostConflict",
                    "rules and certificates for %s are ignored: another namespace named the same host earlier"
                            .formatted(String.join(", ", hosts)));
        }
    }

    /** Reports the Ingress's unusable backends, and adds the Services of all to {@code used}. */
    private void validateBackends(
            Ingress ingress, Function<ObjectKey, @Nullable Service> services, Set<ObjectKey> used) {
        var auth = routes.authBackendOf(ingress);
        if (auth != null) {
            used.add(auth.service());
            var problem = IngressBackendValidator.validateAuth(auth, services, externalNames);
            if (problem != null) {
                warningEvents.addIfPersistent(ingress, "BadBackend", problem);
            }
        }
        for (var backend : IngressBackendValidator.backends(ingress)) {
            var service = IngressBackendValidator.serviceOf(ingress, backend);
            if (service != null) {
                used.add(service);
            }
            var problem =
                    IngressBackendValidator.validate(ingress, backend, services, externalNames);
            if (problem != null) {
                warningEvents.addIfPersistent(ingress, "BadBackend", problem);
            }
        }
    }

    private IngressInformers watch() {
        var known = ingressInformers;
        if (known == null) {
            var backends =
                    new ExternalNameSelector(
                            new EndpointBalancer(informers, new SplittableRandom()),
                            informers.of(Service.class).store()::get,
                            () -> externalNames);
            known =
                    new IngressInformers(
                            informers
                                    .of(IngressClass.class)
                                    .handle(InformerEventHandler.onAny(ingressClass -> enqueue())),
                            informers
                                    .of(Service.class)
                                    .handle(
                                            InformerEventHandler.onAny(service -> {
                                                if (backendServices.contains(
                                                        ObjectKey.of(service))) {
                                                    enqueue();
                                                }
                                            })),
                            backends,
                            TrafficState.of(
                                    backend -> backends.choose(backend, List.of()) != null));
            ingressInformers = known;
        }
        return known;
    }

    private HttpProxyServer serve(BackendSelector backends) {
        var started =
                new HttpProxyServer(backends, policyCheck)
                        .listeningAt(serviceProxy.bridgeAddresses());
        int http = started.open(this::route, null);
        int https =
                started.open(
                        this::route,
                        new SniKeyManager(certificates::identities, IngressRouter::hosts),
                        () -> routes.passthrough());
        serviceProxy.serve(SERVICE, new HostProxyEndpoint(Map.of(80, http, 443, https)));
        LOG.info("Ingresses are served at ports 80 and 443");
        return started;
    }

    private RoutingDecision route(IncomingRequest request) {
        return routes.route(request, certificates::covers);
    }

    private void stop() {
        var current = server;
        if (current != null) {
            server = null;
            serviceProxy.serve(SERVICE, null);
            current.close();
            releaseAuthSecrets();
            certificates.update(IngressHostOwnership.of(List.of()), (ingress, message) -> {});
        }
    }

    @Override
    public void close() {
        controller.close();
        stop();
    }
}
