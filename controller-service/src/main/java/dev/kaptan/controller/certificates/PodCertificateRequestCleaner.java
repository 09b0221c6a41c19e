package dev.kaptan.controller.certificates;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;

import java.time.Duration;
import java.time.Instant;

/** Deletes PodCertificateRequests after a fixed time, whether or not a signer has responded. */
public final class PodCertificateRequestCleaner implements ControlLoop {

    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final ManagerContext context;
    private final Store<PodCertificateRequest> requests;
    private final Controller<ObjectKey> controller;

    public PodCertificateRequestCleaner(ManagerContext shared) {
        context = shared.of("podcertificaterequestcleaner");
        var informer = context.informers().ofOptional(PodCertificateRequest.class);
        requests = informer.store();
        controller =
                context.controller(
                        "pod_certificate_request_cleaner", 1, requests::get, this::reconcile);
        informer.handle(
                InformerEventHandler.onAny(
                        request -> controller.queue().add(ObjectKey.of(request))));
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
        var request = requests.get(key);
        if (request == null) {
            return ReconcileResult.done();
        }
        var end = Instant.parse(request.getMetadata().getCreationTimestamp()).plus(LIFETIME);
        var left = Duration.between(context.clock().instant(), end);
        if (left.isPositive()) {
            return ReconcileResult.requeueAfter(left);
        }
        context.client().resource(request).delete();
        return ReconcileResult.done();
    }
}
