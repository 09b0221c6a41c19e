package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.controller.services.ServicePodEventHandler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import java.util.List;

/** Reconciles the EndpointSlices of each Service that has a selector. */
public final class EndpointSliceController implements ControlLoop {
    private static final int WORKERS = 5;

    private final Informer<Service> services;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Controller<ObjectKey> controller;
    private final ManagedEndpointSlices slices;

    public EndpointSliceController(ControllerContext shared) {
        var context = shared.of("endpointslice-controller");
        controller = context.controllers().controller("endpoint_slice", WORKERS, this::reconcile);
        services = context.informers().of(Service.class);
        pods = context.informers().of(Pod.class);
        nodes = context.informers().of(Node.class);
        slices =
                new ManagedEndpointSlices(
                        EndpointSliceFactory.MANAGER, context, controller.queue());
        services.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
        pods.handle(new ServicePodEventHandler(services.store(), controller.queue()));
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
        var service = services.store().get(key);
        // A deleted Service needs no cleanup here: the garbage collector deletes its slices.
        if (service == null
                || OwnerReferences.isTerminating(service)
                || !ServiceEndpointRules.selectsPods(service)) {
            return ReconcileResult.done();
        }
        if (!slices.isCacheCurrent(key)) {
            return ReconcileResult.retry();
        }
        var steps =
                EndpointSlicePlanner.plan(
                        service,
                        selected(service),
                        name -> nodes.store().get(null, name),
                        slices.of(key));
        steps.forEach(slices::execute);
        return ReconcileResult.done();
    }

    private List<Pod> selected(Service service) {
        var selector = service.getSpec().getSelector();
        return pods.store().inNamespace(service.getMetadata().getNamespace()).stream()
                .filter(pod -> LabelSelectors.matchesAll(selector, pod.getMetadata().getLabels()))
                .toList();
    }
}
