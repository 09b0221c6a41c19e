package dev.kaptan.controller.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.crd.BundledCrdInstaller;
import dev.kaptan.controller.loop.BuiltInObjectRecreator;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.routing.gateway.GatewayApiInformers;
import dev.kaptan.routing.gateway.GatewayProblem;
import dev.kaptan.routing.gateway.GatewayServiceMetadata;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedListener;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClass;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClassBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Creates the GatewayClass {@code kaptan}, assigns addresses to its Gateways, and reports their
 * status and that of their routes. Until a Gateway exists, it watches only GatewayClasses and
 * Gateways.
 */
public final class GatewayController implements ControlLoop {

    public static final String CLASS = "kaptan";

    /** The controller name in the GatewayClasses that Kaptan implements. */
    static final String CONTROLLER_NAME = "kaptan.dev/gateway";

    private static final Logger LOG = LoggerFactory.getLogger(GatewayController.class);

    private static final Duration INITIAL_SYNC_RETRY = Duration.ofMillis(100);

    /**
     * The work queue keys. All changes share the key ALL, because a route can affect several
     * Gateways and vice versa.
     */
    private enum SyncKey {
        ALL,
        /** Recreates the CRDs and the GatewayClass after one of them is deleted. */
        RESTORE
    }

    /** The informers that start once the CRDs exist. */
    private record GatewayInformers(Informer<GatewayClass> classes, Informer<Gateway> gateways) {
        boolean synced() {
            return classes.synced() && gateways.synced();
        }
    }

    private final ManagerContext context;
    private final BundledCrdInstaller crds;
    private final Informer<Service> services;
    private final GatewayCertificateChecker certificates;
    private final ObjectIsolation<HasMetadata> isolation;
    private final Controller<SyncKey> controller;
    private @Nullable GatewayInformers gatewayInformers;
    private @Nullable GatewayApiInformers objects;
    private boolean classCreated;

    public GatewayController(ManagerContext shared) {
        var context = shared.of("kaptan-gateway-controller", "gateway-controller");
        this.context = context;
        this.isolation = context.events().skips().isolation();
        this.crds = GatewayApiCrds.of(context.client());
        this.services = context.informers().of(Service.class);
        this.certificates = new GatewayCertificateChecker(context.informers(), this::enqueue);
        this.controller =
                context.controllers()
                        .controller(
                                "gateway",
                                1,
                                syncKey ->
                                        syncKey == SyncKey.ALL ? reconcileIsolated() : restore());
        crds.afterDeletion(context.informers(), controller.queue(), SyncKey.RESTORE);
    }

    @Override
    public void start() {
        controller.start();
        enqueue();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void enqueue() {
        controller.queue().add(SyncKey.ALL);
    }

    private ReconcileResult restore() {
        if (!crds.ensure(GatewayApiCrds.REQUIRED)) {
            return ReconcileResult.retry();
        }
        var known = gatewayInformers;
        if (known != null && known.synced()) {
            ensureClass(known);
        }
        return ReconcileResult.done();
    }

    private ReconcileResult reconcileIsolated() {
        var result = reconcile();
        return isolation.endSync() ? result : ReconcileResult.retry();
    }

    /** Returns whether the work for an object reported success and did not fail. */
    private boolean isolated(HasMetadata object, BooleanSupplier work) {
        return Boolean.TRUE.equals(isolation.call(object, work::getAsBoolean));
    }

    private ReconcileResult reconcile() {
        var known = gatewayInformers;
        if (known == null) {
            if (!crds.ensure(GatewayApiCrds.REQUIRED)) {
                // Retry with backoff rather than polling: a CRD edited to served: false never
                // becomes ready.
                return ReconcileResult.retry();
            }
            known =
                    new GatewayInformers(
                            context.informers()
                                    .of(GatewayClass.class)
                                    .handle(InformerEventHandler.onAny(any -> enqueue())),
                            context.informers()
                                    .of(Gateway.class)
                                    .handle(InformerEventHandler.onAny(any -> enqueue())));
            gatewayInformers = known;
            BuiltInObjectRecreator.afterDeletion(
                    known.classes(), CLASS::equals, controller.queue(), SyncKey.RESTORE);
        }
        if (!known.synced()) {
            return ReconcileResult.requeueAfter(INITIAL_SYNC_RETRY);
        }
        if (!classCreated) {
            ensureClass(known);
        }
        boolean written = true;
        var now = ApiTimestamps.seconds(context.clock().instant());
        for (var each : known.classes().store().list()) {
            written &= isolated(each, () -> !isOurs(each) || syncClass(each, now));
        }
        if (objects == null
                && known.gateways().store().list().stream().noneMatch(each -> isOurs(each))) {
            return written ? ReconcileResult.done() : ReconcileResult.retry();
        }
        var all = objects();
        if (!all.synced()) {
            return ReconcileResult.requeueAfter(INITIAL_SYNC_RETRY);
        }
        boolean secure =
                all.gateways().stream()
                        .anyMatch(
                                each -> isolated(each, () -> isOurs(each) && hasHttps(each, all)));
        if (secure && !certificates.isSynced()) {
            // Wait for the Secret informer; otherwise a missing certificate would appear valid.
            return ReconcileResult.requeueAfter(INITIAL_SYNC_RETRY);
        }
        written &= syncAll(all, now);
        return written ? ReconcileResult.done() : ReconcileResult.retry();
    }

    private static boolean hasHttps(Gateway gateway, GatewayApiInformers all) {
        return ResolvedGateway.of(gateway, all.listenerSets(), all.references())
                .listeners()
                .stream()
                .anyMatch(ResolvedListener::secure);
    }

    private boolean syncClass(GatewayClass gatewayClass, String now) {
        var status = GatewayClassStatusCalculator.of(gatewayClass, now);
        return status.equals(gatewayClass.getStatus())
                || writeStatus(new GatewayClassBuilder(gatewayClass).withStatus(status).build());
    }

    /** Creates the GatewayClass if it is missing; never changes an existing one. */
    private void ensureClass(GatewayInformers known) {
        if (known.classes().store().get(null, CLASS) == null) {
            var created =
                    context.client()
                            .resource(
                                    new GatewayClassBuilder()
                                            .withNewMetadata()
                                            .withName(CLASS)
                                            .endMetadata()
                                            .withNewSpec()
                                            .withControllerName(CONTROLLER_NAME)
                                            .endSpec()
                                            .build())
                            .create();
        }
        classCreated = true;
    }

    private static boolean isOurs(GatewayClass gatewayClass) {
        return gatewayClass.getSpec() != null
                && CONTROLLER_NAME.equals(gatewayClass.getSpec().getControllerName());
    }

    private boolean isOurs(Gateway gateway) {
        var known = gatewayInformers;
        var gatewayClass =
                known == null
                                || gateway.getSpec() == null
                                || gateway.getSpec().getGatewayClassName() == null
                        ? null
                        : known.classes()
                                .store()
                                .get(null, gateway.getSpec().getGatewayClassName());
        return gatewayClass != null
                && isOurs(gatewayClass)
                && !OwnerReferences.isTerminating(gateway);
    }

    private GatewayApiInformers objects() {
        var known = objects;
        if (known == null) {
            known =
                    new GatewayApiInformers(
                            context.informers(), context.informers(), this::enqueue);
            objects = known;
        }
        return known;
    }

    /** Syncs all Gateways and routes, and returns whether all writes succeeded. */
    private boolean syncAll(GatewayApiInformers all, String now) {
        var references = all.references();
        var plans = new HashMap<ObjectKey, ResolvedGateway>();
        boolean written = true;
        for (var gateway : all.gateways()) {
            if (isOurs(gateway)) {
                isolation.run(
                        gateway,
                        () ->
                                plans.put(
                                        ObjectKey.of(gateway),
                                        ResolvedGateway.of(
                                                gateway, all.listenerSets(), references)));
            } else {
                written &= isolated(gateway, () -> deleteService(gateway));
            }
        }
        var attached = new HashMap<ObjectKey, Map<String, Integer>>();
        var policies = new BackendTlsPolicyStatuses(all.backendTls(), references, now);
        for (var resolved : all.routes(references, isolation)) {
            var route = resolved.route();
            written &=
                    isolated(
                            route.object(),
                            () -> {
                                var status = RouteStatusUpdate.of(resolved, plans, references, now);
                                status.listeners()
                                        .keySet()
                                        .forEach(gateway -> policies.add(gateway, resolved));
                                status.listeners()
                                        .forEach((gateway, names) ->
                                                names.forEach(name ->
                                                        attached.computeIfAbsent(
                                                                        gateway,
                                                                        absent -> new HashMap<>())
                                                                .merge(name, 1, Integer::sum)));
                                return !status.hasChanged()
                                        || writeStatus(route.withParents(status.entries()));
                            });
        }
        written &= all.endSync() && writePolicies(all, policies);
        var statuses = new GatewayStatusCalculator(certificates::problem, now);
        for (var plan : plans.values()) {
            var routes = attached.getOrDefault(ObjectKey.of(plan.gateway()), Map.of());
            written &= isolated(plan.gateway(), () -> syncGateway(plan, statuses, routes));
        }
        return written;
    }

    private boolean writePolicies(GatewayApiInformers all, BackendTlsPolicyStatuses statuses) {
        boolean written = true;
        for (var policy : all.policies()) {
            written &=
                    isolated(
                            policy,
                            () -> {
                                var updated = statuses.updated(policy);
                                return updated == null || writeStatus(updated);
                            });
        }
        return written;
    }

    private boolean syncGateway(
            ResolvedGateway plan, GatewayStatusCalculator statuses, Map<String, Integer> routes) {
        var gateway = plan.gateway();
        var key = GatewayServiceMetadata.keyOf(gateway);
        var existing = services.store().get(key);
        boolean foreign = existing != null && !OwnerReferences.controls(gateway, existing);
        boolean written = foreign || ensureService(plan, existing);
        var address = foreign ? null : GatewayServiceFactory.assignedAddress(gateway, existing);
        var unreachable =
                foreign
                        ? new GatewayProblem(
                                "NoResources", "Service %s has another owner".formatted(key))
                        : GatewayServiceFactory.missingAddressProblem(gateway);
        for (var set : plan.sets()) {
            var status = statuses.of(plan, set, address, unreachable, routes);
            written &=
                    status.equals(set.getStatus())
                            || writeStatus(new ListenerSetBuilder(set).withStatus(status).build());
        }
        var status = statuses.of(plan, address, unreachable, routes);
        return written
                & (status.equals(gateway.getStatus())
                        || writeStatus(new GatewayBuilder(gateway).withStatus(status).build()));
    }

    /** Creates, updates or deletes a Gateway's Service. Returns false if the write failed. */
    private boolean ensureService(ResolvedGateway plan, @Nullable Service existing) {
        var desired = GatewayServiceFactory.desiredService(plan, existing);
        if (desired == null) {
            return deleteService(plan.gateway());
        }
        return desired.equals(existing)
                || tryWrite(
                        desired,
                        () -> {
                            var resource = context.client().resource(desired);
                            var result = existing == null ? resource.create() : resource.update();
                        });
    }

    /**
     * Deletes the Service that this controller created for a Gateway, if any. Returns false on
     * failure.
     */
    private boolean deleteService(Gateway gateway) {
        var existing = services.store().get(GatewayServiceMetadata.keyOf(gateway));
        return existing == null
                || !OwnerReferences.controls(gateway, existing)
                || GatewayServiceMetadata.ownerOf(existing) == null
                || tryWrite(
                        existing,
                        () -> {
                            var removed = context.client().resource(existing).delete();
                        });
    }

    private boolean writeStatus(HasMetadata object) {
        return tryWrite(
                object,
                () -> {
                    var updated = context.client().resource(object).updateStatus();
                });
    }

    /** Runs a write; returns false on failure, so that other objects are still synced. */
    private static boolean tryWrite(HasMetadata object, Runnable write) {
        try {
            write.run();
            return true;
        } catch (KubernetesClientException e) {
            LOG.debug(
                    "Failed to write {} {}: {}",
                    object.getKind(),
                    ObjectKey.of(object),
                    e.getMessage());
            return false;
        }
    }
}
