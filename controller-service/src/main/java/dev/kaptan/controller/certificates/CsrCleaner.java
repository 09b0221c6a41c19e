package dev.kaptan.controller.certificates;

import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Deletes each CertificateSigningRequest when it expires, using a delayed requeue instead of
 * polling.
 */
record CsrCleaner(KubernetesClient client, InstantSource clock) {

    ReconcileResult take(CertificateSigningRequest request) {
        var end = new CsrState(request).cleanupTime();
        if (end == null) {
            return ReconcileResult.done();
        }
        var now = clock.instant();
        if (end.isAfter(now)) {
            return ReconcileResult.requeueAfter(Duration.between(now, end));
        }
        client.resource(request).delete();
        return ReconcileResult.done();
    }
}
