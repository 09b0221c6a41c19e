package dev.kaptan.network.ingress;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.network.event.WarningEvents;
import dev.kaptan.network.http.EndpointBalancer;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.LocalhostPorts;
import dev.kaptan.network.http.NetworkPolicyCheck;
import dev.kaptan.network.http.SniKeyManager;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.proxy.HostProxyEndpoint;
import dev.kaptan.network.proxy.ServiceProxy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Serves the cluster's Ingresses on this host while there are any. Packets come by the Service
 * {@link #SERVICE}, which has no endpoints of its own.
 */
public final class IngressProxy implements AutoCloseable {

    /** What the class says that this proxy serves. */
    public static final String CONTROLLER = "kaptan.dev/ingress";

    /** Made by the cluster's controllers with the first Ingress. */
    public static final ObjectKey SERVICE = new ObjectKey("kube-system", "kaptan-ingress");

    private static final Logger LOG = LoggerFactory.getLogger(IngressProxy.class);

    private static final Duration FIRST_LISTS = Duration.ofMillis(50);

    /** All changes are one piece of work. */
    private enum SyncKey {
        ROUTES
    }

    private final SharedInformers informers;
    private final IngressCertificates certificates;
    private final WarningEvents complaints;
    private final ServiceProxy entrance;
    private final NetworkPolicyCheck guard;
    private final Informer<Ingress> ingresses;
    private final Controller<SyncKey> controller;
    private volatile IngressRouter routes = IngressRouter.NONE;

    /** The Services that Ingresses lead to. */
    private volatile Set<ObjectKey> named = Set.of();

    private @Nullable IngressInformers watched;
    private @Nullable HttpProxyServer server;

    /** What is followed from the first Ingress on. */
    private record IngressInformers(
            Informer<IngressClass> classes, Informer<Service> services, EndpointBalancer backends) {}

    /**
     * @param entrance leads packets to the server
     * @param guard lets requests through to Pods
     * @param secrets null serves no HTTPS
     */
    public IngressProxy(
            SharedInformers informers,
            @Nullable TlsSecretCache secrets,
            ControllerFactory controllers,
            EventRecorder events,
            ServiceProxy entrance,
            NetworkPolicyCheck guard) {
        this.informers = informers;
        this.complaints = new WarningEvents(events::warning, InstantSource.system());
        this.entrance = entrance;
        this.guard = guard;
        this.ingresses = informers.of(Ingress.class);
        this.controller = controllers.controller("ingress_proxy", 1, work -> follow());
        this.certificates = new IngressCertificates(secrets, this::wake);
    }

    /** Returns at once. */
    public void start() {
        ingresses.handle(InformerEventHandler.onAny(ingress -> wake()));
        controller.start();
    }

    private void wake() {
        controller.queue().add(SyncKey.ROUTES);
    }

    private ReconcileResult follow() {
        if (!ingresses.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        if (ingresses.store().size() == 0) {
            stop();
            return ReconcileResult.done();
        }
        var watches = watch();
        if (!watches.classes().synced() || !watches.services().synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        var classes = watches.classes().store();
        var served =
                ingresses.store().list().stream()
                        .filter(each -> isServed(each, classes.list()))
                        .toList();
        if (served.isEmpty()) {
            stop();
            return ReconcileResult.done();
        }
        var owners = IngressHostOwnership.of(served);
        routes = IngressRouter.of(owners);
        if (server == null) {
            server = serve(watches.backends());
        }
        certificates.follow(
                owners, (ingress, message) -> complaints.add(ingress, "BadCertificate", message));
        reportConflicts(owners);
        judgeBackends(served, watches.services().store()::get);
        boolean doubts = complaints.end();
        if (!certificates.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        return doubts ? ReconcileResult.again(WarningEvents.PATIENCE) : ReconcileResult.done();
    }

    private void reportConflicts(IngressHostOwnership owners) {
        for (var ingress : owners.ingresses()) {
            var hosts = owners.conflicts(ingress);
            if (!hosts.isEmpty()) {
                complaints.add(
                        ingress,
                        "HostConflict",
                        "rules and certificates for %s are ignored: an older Ingress of another namespace has the same host"
                                .formatted(String.join(", ", hosts)));
            }
        }
    }

    private void judgeBackends(
            List<Ingress> served, Function<ObjectKey, @Nullable Service> services) {
        var leading = new HashSet<ObjectKey>();
        for (var ingress : served) {
            for (var backend : IngressBackendValidator.backends(ingress)) {
                var service = IngressBackendValidator.serviceOf(ingress, backend);
                if (service != null) {
                    leading.add(service);
                }
                var problem = IngressBackendValidator.of(ingress, backend, services);
                if (problem != null) {
                    complaints.doubt(ingress, "BadBackend", problem);
                }
            }
        }
        named = Set.copyOf(leading);
    }

    private IngressInformers watch() {
        var known = watched;
        if (known == null) {
            known =
                    new IngressInformers(
                            informers
                                    .of(IngressClass.class)
                                    .handle(InformerEventHandler.onAny(ingressClass -> wake())),
                            informers
                                    .of(Service.class)
                                    .handle(
                                            InformerEventHandler.onAny(service -> {
                                                if (named.contains(ObjectKey.of(service))) {
                                                    wake();
                                                }
                                            })),
                            new EndpointBalancer(informers, new SplittableRandom()));
            watched = known;
        }
        return known;
    }

    /** Classes that name no controller of ours belong to others. */
    private static boolean isServed(Ingress ingress, Iterable<IngressClass> classes) {
        var name = ingress.getSpec().getIngressClassName();
        if (name == null) {
            var annotations = ingress.getMetadata().getAnnotations();
            name = annotations == null ? null : annotations.get("kubernetes.io/ingress.class");
        }
        for (var each : classes) {
            if (each.getMetadata().getName().equals(name)) {
                return CONTROLLER.equals(each.getSpec().getController());
            }
        }
        return false;
    }

    private HttpProxyServer serve(EndpointBalancer backends) {
        var started = new HttpProxyServer(backends, guard).listeningAt(entrance.bridgeAddress());
        int http = started.open(request -> routes.find(request), null);
        int https =
                started.open(
                        request -> routes.find(request),
                        new SniKeyManager(certificates::identities, IngressRouter::hosts));
        var ports = Map.of(80, http, 443, https);
        var addresses = LocalhostPorts.addresses(ports.keySet());
        entrance.serve(SERVICE, new HostProxyEndpoint(ports, addresses));
        LOG.info(
                addresses.isEmpty()
                        ? "Ingresses are served, but not at localhost: another server has port 80"
                                + " or 443"
                        : "Ingresses are served at http://localhost and https://localhost");
        return started;
    }

    private void stop() {
        var current = server;
        if (current != null) {
            server = null;
            entrance.serve(SERVICE, null);
            current.close();
            certificates.follow(IngressHostOwnership.of(List.of()), (ingress, message) -> {});
        }
    }

    @Override
    public void close() {
        controller.close();
        stop();
    }
}
