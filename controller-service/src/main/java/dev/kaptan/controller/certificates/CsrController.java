package dev.kaptan.controller.certificates;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;

/** A loop over CertificateSigningRequests, one at a time. */
final class CsrController implements ControlLoop {

    /** What is done with a request that is not being deleted. */
    @FunctionalInterface
    interface CsrHandler {
        ReconcileResult take(CertificateSigningRequest request);
    }

    private final Informer<CertificateSigningRequest> requests;
    private final Controller<String> controller;
    private final CsrHandler step;

    CsrController(String name, ControllerContext context, CsrHandler step) {
        this.step = step;
        controller = context.controllers().controller(name, 1, this::reconcile);
        requests = context.informers().of(CertificateSigningRequest.class);
        requests.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(each.getMetadata().getName())));
    }

    private ReconcileResult reconcile(String name) {
        var request = requests.store().get(new ObjectKey(null, name));
        return request == null || OwnerReferences.terminating(request) ? ReconcileResult.done() : step.take(request);
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }
}
