package dev.kaptan.controller.certificates;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.workqueue.ReconcileResult;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;

/** Signs approved requests, or says in their status why not. */
record CsrSigner(ClusterSigningCa authority, KubernetesClient client, InstantSource clock) {

    ReconcileResult take(CertificateSigningRequest request) {
        var state = new CsrState(request);
        var spec = request.getSpec();
        var signer = BuiltInSigner.named(spec.getSignerName());
        if (signer == null || !state.toBeSigned()) {
            return ReconcileResult.done();
        }
        var signed = state.signedRequest();
        var objection = signer.objection(signed, spec.getUsages());
        var answer =
                objection.isEmpty()
                        ? certified(
                                request,
                                authority.sign(
                                        signed, spec.getUsages(), wanted(request), clock.instant()))
                        : failed(request, objection);
        client.resource(answer).updateStatus();
        return ReconcileResult.done();
    }

    private Duration wanted(CertificateSigningRequest request) {
        Integer seconds = request.getSpec().getExpirationSeconds();
        return seconds == null ? authority.longest() : Duration.ofSeconds(seconds);
    }

    private static CertificateSigningRequest certified(
            CertificateSigningRequest request, String pem) {
        var base64 = Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        return new CertificateSigningRequestBuilder(request)
                .editOrNewStatus()
                .withCertificate(base64)
                .endStatus()
                .build();
    }

    private CertificateSigningRequest failed(CertificateSigningRequest request, String objection) {
        return new CertificateSigningRequestBuilder(request)
                .editOrNewStatus()
                .addNewCondition()
                .withType("Failed")
                .withStatus("True")
                .withReason("SignerValidationFailure")
                .withMessage(objection)
                .withLastUpdateTime(ApiTimestamps.seconds(clock.instant()))
                .endCondition()
                .endStatus()
                .build();
    }
}
