package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.Service;

import java.util.Map;

/**
 * Mirrors the user-managed Endpoints of Services without a selector to EndpointSlices, because
 * service proxies read only slices.
 */
public final class EndpointSliceMirroringController implements ControlLoop {
    private static final int WORKERS = 5;
    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

    private final Informer<Service> services;
    private final Informer<Endpoints> endpoints;
    private final Controller<ObjectKey> controller;
    private final ManagedEndpointSlices slices;

    public EndpointSliceMirroringController(ManagerContext shared) {
        var context = shared.of("endpointslicemirroring-controller");
        controller =
                context.controller(
                        "endpoint_slice_mirroring", WORKERS, Endpoints.class, this::reconcile);
        services = context.informers().of(Service.class);
        endpoints = context.informers().of(Endpoints.class);
        slices =
                new ManagedEndpointSlices(
                        EndpointSliceMirroringPlanner.MANAGER, context, controller.queue());
        services.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
        endpoints.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        if (!slices.isCacheCurrent(key)) {
            return ReconcileResult.retry();
        }
        var present = endpoints.store().get(key);
        var service = services.store().get(key);
        boolean mirrored =
                present != null
                        && shouldMirror(present)
                        && service != null
                        && hasNoSelector(service);
        EndpointSliceMirroringPlanner.plan(mirrored ? present : null, slices.of(key))
                .forEach(slices::execute);
        return ReconcileResult.done();
    }

    private static boolean hasNoSelector(Service service) {
        Map<String, String> selector = service.getSpec().getSelector();
        return selector == null || selector.isEmpty();
    }

    /**
     * Returns false for Endpoints that are terminating, have the skip-mirror label or are leader
     * election locks.
     */
    private static boolean shouldMirror(Endpoints endpoints) {
        var labels = endpoints.getMetadata().getLabels();
        var annotations = endpoints.getMetadata().getAnnotations();
        return !OwnerReferences.isTerminating(endpoints)
                && (labels == null || !"true".equals(labels.get(SKIP)))
                && (annotations == null || !annotations.containsKey(LEADER));
    }
}
