package dev.kaptan.controller.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.GatewayApiInformers;
import dev.kaptan.client.gateway.GatewayProblem;
import dev.kaptan.client.gateway.GatewayService;
import dev.kaptan.client.gateway.ResolvedGateway;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.crd.BundledCrds;
import dev.kaptan.controller.loop.BuiltInObjects;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClass;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClassBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes the GatewayClass {@code kaptan}, gives its Gateways an address, and says in conditions what
 * becomes of them and their routes. Until there is a Gateway, only classes and Gateways are
 * watched.
 */
public final class GatewayController implements ControlLoop {

    /** What classes name that are served here. */
    static final String NAME = "kaptan.dev/gateway";

    private static final Logger LOG = LoggerFactory.getLogger(GatewayController.class);
    private static final String CLASS = "kaptan";
    private static final Duration FIRST_LISTS = Duration.ofMillis(100);

    /** All changes are one piece of work: a route concerns several Gateways, and the reverse. */
    private enum SyncKey {
        ALL,
        /** Recreates the CRDs and the class after a deletion. */
        RESTORE
    }

    /** What is followed once the kinds exist. */
    private record GatewayInformers(Informer<GatewayClass> classes, Informer<Gateway> gateways) {
        boolean synced() {
            return classes.synced() && gateways.synced();
        }
    }

    private final ControllerContext context;
    private final BundledCrds definitions;
    private final Informer<Service> services;
    private final GatewayCertificateChecker certificates;
    private final Controller<SyncKey> controller;
    private @Nullable GatewayInformers watched;
    private @Nullable GatewayApiInformers objects;
    private boolean classMade;

    public GatewayController(ControllerContext shared) {
        var context = shared.of("kaptan-gateway-controller", "gateway-controller");
        this.context = context;
        this.definitions = GatewayApiCrds.of(context.client());
        this.services = context.informers().of(Service.class);
        this.certificates = new GatewayCertificateChecker(context.informers(), this::wake);
        this.controller =
                context.controllers()
                        .controller(
                                "gateway", 1, work -> work == SyncKey.ALL ? reconcile() : restore());
        definitions.afterDeletion(context.informers(), controller.queue(), SyncKey.RESTORE);
    }

    @Override
    public void start() {
        controller.start();
        wake();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void wake() {
        controller.queue().add(SyncKey.ALL);
    }

    private ReconcileResult restore() {
        if (!definitions.ensure()) {
            return ReconcileResult.retry();
        }
        var known = watched;
        if (known != null && known.synced()) {
            ensureClass(known);
        }
        return ReconcileResult.done();
    }

    private ReconcileResult reconcile() {
        var known = watched;
        if (known == null) {
            if (!definitions.ensure()) {
                return ReconcileResult.retry(); // ever more rarely: somebody may have closed a definition
            }
            known =
                    new GatewayInformers(
                            context.informers()
                                    .of(GatewayClass.class)
                                    .handle(InformerEventHandler.onAny(any -> wake())),
                            context.informers()
                                    .of(Gateway.class)
                                    .handle(InformerEventHandler.onAny(any -> wake())));
            watched = known;
            BuiltInObjects.afterDeletion(
                    known.classes(), CLASS::equals, controller.queue(), SyncKey.RESTORE);
        }
        if (!known.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        if (!classMade) {
            ensureClass(known);
        }
        boolean written = true;
        var now = ApiTimestamps.seconds(context.clock().instant());
        for (var each : known.classes().store().list()) {
            if (isOurs(each)) {
                var status = GatewayClassStatusCalculator.of(each, now);
                written &=
                        status.equals(each.getStatus())
                                || writeStatus(
                                        new GatewayClassBuilder(each).withStatus(status).build());
            }
        }
        if (objects == null
                && known.gateways().store().list().stream().noneMatch(each -> isOurs(each))) {
            return written ? ReconcileResult.done() : ReconcileResult.retry();
        }
        var all = objects();
        if (!all.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        boolean secure =
                all.gateways().stream()
                        .filter(this::isOurs)
                        .flatMap(each -> each.getSpec().getListeners().stream())
                        .anyMatch(each -> each.getTls() != null);
        if (secure && !certificates.known()) {
            return ReconcileResult.again(FIRST_LISTS); // or a missing certificate would seem to be there
        }
        written &= serve(all, now);
        return written ? ReconcileResult.done() : ReconcileResult.retry();
    }

    /** An existing class is never changed. */
    private void ensureClass(GatewayInformers known) {
        if (known.classes().store().get(null, CLASS) == null) {
            var made =
                    context.client()
                            .resource(
                                    new GatewayClassBuilder()
                                            .withNewMetadata()
                                            .withName(CLASS)
                                            .endMetadata()
                                            .withNewSpec()
                                            .withControllerName(NAME)
                                            .endSpec()
                                            .build())
                            .create();
        }
        classMade = true;
    }

    private static boolean isOurs(GatewayClass gatewayClass) {
        return NAME.equals(gatewayClass.getSpec().getControllerName());
    }

    private boolean isOurs(Gateway gateway) {
        var known = watched;
        var gatewayClass =
                known == null
                        ? null
                        : known.classes()
                                .store()
                                .get(null, gateway.getSpec().getGatewayClassName());
        return gatewayClass != null && isOurs(gatewayClass) && !OwnerReferences.terminating(gateway);
    }

    private GatewayApiInformers objects() {
        var known = objects;
        if (known == null) {
            known = new GatewayApiInformers(context.informers(), context.informers(), this::wake);
            objects = known;
        }
        return known;
    }

    /** Whether everything that had to be written is written. */
    private boolean serve(GatewayApiInformers all, String now) {
        var references = all.references();
        var plans = new HashMap<ObjectKey, ResolvedGateway>();
        boolean written = true;
        for (var gateway : all.gateways()) {
            if (isOurs(gateway)) {
                plans.put(ObjectKey.of(gateway), ResolvedGateway.of(gateway, references));
            } else {
                written &= withdraw(gateway);
            }
        }
        var attached = new HashMap<ObjectKey, Map<String, Integer>>();
        for (var route : all.routes()) {
            var status = RouteStatusUpdate.of(route, plans, references, now);
            status.listeners()
                    .forEach((gateway, names) ->
                            names.forEach(name ->
                                    attached.computeIfAbsent(gateway, absent -> new HashMap<>())
                                            .merge(name, 1, Integer::sum)));
            written &= !status.isNews() || write(route, status);
        }
        var statuses = new GatewayStatusCalculator(certificates::problem, now);
        for (var plan : plans.values()) {
            written &=
                    tell(
                            plan,
                            statuses,
                            attached.getOrDefault(ObjectKey.of(plan.gateway()), Map.of()));
        }
        return written;
    }

    private boolean write(HTTPRoute route, RouteStatusUpdate status) {
        return writeStatus(new HTTPRouteBuilder(route).withStatus(status.toBeWritten()).build());
    }

    private boolean tell(ResolvedGateway plan, GatewayStatusCalculator statuses, Map<String, Integer> routes) {
        var gateway = plan.gateway();
        var key = GatewayService.keyOf(gateway);
        var there = services.store().get(key);
        boolean foreign = there != null && !OwnerReferences.controls(gateway, there);
        boolean written = foreign || provide(plan, there);
        var status =
                statuses.of(
                        plan,
                        foreign ? null : GatewayLoadBalancer.given(gateway, there),
                        foreign
                                ? new GatewayProblem(
                                        "NoResources",
                                        "Service %s belongs to somebody else".formatted(key))
                                : GatewayLoadBalancer.missing(gateway),
                        routes);
        return written
                & (status.equals(gateway.getStatus())
                        || writeStatus(new GatewayBuilder(gateway).withStatus(status).build()));
    }

    /** Makes the Service of a Gateway as it should be. */
    private boolean provide(ResolvedGateway plan, @Nullable Service there) {
        var wanted = GatewayLoadBalancer.wanted(plan, there);
        if (wanted == null) {
            return withdraw(plan.gateway());
        }
        return wanted.equals(there)
                || attempt(
                        wanted,
                        () -> {
                            var resource = context.client().resource(wanted);
                            var result = there == null ? resource.create() : resource.update();
                        });
    }

    /** Removes the Service of a Gateway that is not served here, or not any more. */
    private boolean withdraw(Gateway gateway) {
        var there = services.store().get(GatewayService.keyOf(gateway));
        return there == null
                || !OwnerReferences.controls(gateway, there)
                || GatewayService.ownerOf(there) == null
                || attempt(
                        there,
                        () -> {
                            var removed = context.client().resource(there).delete();
                        });
    }

    private boolean writeStatus(HasMetadata object) {
        return attempt(
                object,
                () -> {
                    var updated = context.client().resource(object).updateStatus();
                });
    }

    /** An object that cannot be written holds up no other. */
    private static boolean attempt(HasMetadata object, Runnable write) {
        try {
            write.run();
            return true;
        } catch (KubernetesClientException e) {
            LOG.debug(
                    "{} {} is not written: {}",
                    object.getKind(),
                    ObjectKey.of(object),
                    e.getMessage());
            return false;
        }
    }
}
