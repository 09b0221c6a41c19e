package dev.kaptan.network.ingress;

import dev.kaptan.client.cache.Handler;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.work.Controller;
import dev.kaptan.client.work.Controllers;
import dev.kaptan.client.work.Outcome;
import dev.kaptan.network.complaint.Complaints;
import dev.kaptan.network.http.Backends;
import dev.kaptan.network.http.CertificateSecrets;
import dev.kaptan.network.http.Guard;
import dev.kaptan.network.http.HostCertificates;
import dev.kaptan.network.http.LocalPorts;
import dev.kaptan.network.http.ProxyServer;
import dev.kaptan.network.proxy.HostServer;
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
    private enum Work {
        ROUTES
    }

    private final Informers informers;
    private final Certificates certificates;
    private final Complaints complaints;
    private final ServiceProxy entrance;
    private final Guard guard;
    private final Informer<Ingress> ingresses;
    private final Controller<Work> controller;
    private volatile Routes routes = Routes.NONE;

    /** The Services that Ingresses lead to. */
    private volatile Set<ObjectKey> named = Set.of();

    private @Nullable Watched watched;
    private @Nullable ProxyServer server;

    /** What is followed from the first Ingress on. */
    private record Watched(
            Informer<IngressClass> classes, Informer<Service> services, Backends backends) {}

    /**
     * @param entrance leads packets to the server
     * @param guard lets requests through to Pods
     * @param secrets null serves no HTTPS
     */
    public IngressProxy(
            Informers informers,
            @Nullable CertificateSecrets secrets,
            Controllers controllers,
            EventRecorder events,
            ServiceProxy entrance,
            Guard guard) {
        this.informers = informers;
        this.complaints = new Complaints(events::warning, InstantSource.system());
        this.entrance = entrance;
        this.guard = guard;
        this.ingresses = informers.of(Ingress.class);
        this.controller = controllers.controller("ingress_proxy", 1, work -> follow());
        this.certificates = new Certificates(secrets, this::wake);
    }

    /** Returns at once. */
    public void start() {
        ingresses.handle(Handler.onAny(ingress -> wake()));
        controller.start();
    }

    private void wake() {
        controller.queue().add(Work.ROUTES);
    }

    private Outcome follow() {
        if (!ingresses.synced()) {
            return Outcome.again(FIRST_LISTS);
        }
        if (ingresses.store().size() == 0) {
            stop();
            return Outcome.done();
        }
        var watches = watch();
        if (!watches.classes().synced() || !watches.services().synced()) {
            return Outcome.again(FIRST_LISTS);
        }
        var classes = watches.classes().store();
        var served =
                ingresses.store().list().stream()
                        .filter(each -> isServed(each, classes.list()))
                        .toList();
        if (served.isEmpty()) {
            stop();
            return Outcome.done();
        }
        var owners = HostOwners.of(served);
        routes = Routes.of(owners);
        if (server == null) {
            server = serve(watches.backends());
        }
        certificates.follow(
                owners, (ingress, message) -> complaints.add(ingress, "BadCertificate", message));
        reportConflicts(owners);
        judgeBackends(served, watches.services().store()::get);
        boolean doubts = complaints.end();
        if (!certificates.synced()) {
            return Outcome.again(FIRST_LISTS);
        }
        return doubts ? Outcome.again(Complaints.PATIENCE) : Outcome.done();
    }

    private void reportConflicts(HostOwners owners) {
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
            for (var backend : BackendProblems.backends(ingress)) {
                var service = BackendProblems.serviceOf(ingress, backend);
                if (service != null) {
                    leading.add(service);
                }
                var problem = BackendProblems.of(ingress, backend, services);
                if (problem != null) {
                    complaints.doubt(ingress, "BadBackend", problem);
                }
            }
        }
        named = Set.copyOf(leading);
    }

    private Watched watch() {
        var known = watched;
        if (known == null) {
            known =
                    new Watched(
                            informers
                                    .of(IngressClass.class)
                                    .handle(Handler.onAny(ingressClass -> wake())),
                            informers
                                    .of(Service.class)
                                    .handle(
                                            Handler.onAny(service -> {
                                                if (named.contains(ObjectKey.of(service))) {
                                                    wake();
                                                }
                                            })),
                            new Backends(informers, new SplittableRandom()));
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

    private ProxyServer serve(Backends backends) {
        var started = new ProxyServer(backends, guard).listeningAt(entrance.bridgeAddress());
        int http = started.open(request -> routes.find(request), null);
        int https =
                started.open(
                        request -> routes.find(request),
                        new HostCertificates(certificates::identities, Routes::hosts));
        var ports = Map.of(80, http, 443, https);
        var addresses = LocalPorts.addresses(ports.keySet());
        entrance.serve(SERVICE, new HostServer(ports, addresses));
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
            certificates.follow(HostOwners.of(List.of()), (ingress, message) -> {});
        }
    }

    @Override
    public void close() {
        controller.close();
        stop();
    }
}
