package dev.kaptan.controller.certificates;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;

/** A controller that passes CertificateSigningRequests to a handler, one at a time. */
final class CsrController implements ControlLoop {

    /** Handles a CertificateSigningRequest. Not called for one that is being deleted. */
    @FunctionalInterface
    interface CsrHandler {
        ReconcileResult handle(CertificateSigningRequest request);
    }

    private final Informer<CertificateSigningRequest> requests;
    private final Controller<String> controller;
    private final CsrHandler csrHandler;

    CsrController(String name, ManagerContext context, CsrHandler csrHandler) {
        this.csrHandler = csrHandler;
        controller =
                context.clusterScopedController(
                        name, 1, CertificateSigningRequest.class, this::reconcile);
        requests = context.informers().of(CertificateSigningRequest.class);
        requests.handle(
                InformerEventHandler.onAny(
                        each -> controller.queue().add(each.getMetadata().getName())));
    }

    private ReconcileResult reconcile(String name) {
        var request = requests.store().get(new ObjectKey(null, name));
        return request == null || OwnerReferences.isTerminating(request)
                ? ReconcileResult.done()
                : csrHandler.handle(request);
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
