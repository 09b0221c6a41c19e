package dev.kaptan.controller.certificates;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;

/** Signs approved requests, or sets a Failed condition with the reason. */
record CsrSigner(ClusterSigningCa authority, KubernetesClient client, InstantSource clock) {

    ReconcileResult take(CertificateSigningRequest request) {
        var state = new CsrState(request);
        var spec = request.getSpec();
        var signer = BuiltInSigner.named(spec.getSignerName());
        if (signer == null || !state.needsSigning()) {
            return ReconcileResult.done();
        }
        var signed = state.parsedRequest();
        var reason = signer.validate(signed, spec.getUsages());
        var response =
                reason.isEmpty()
                        ? withCertificate(
                                request,
                                new CertificateIssuer(authority)
                                        .sign(
                                                signed,
                                                spec.getUsages(),
                                                requestedDuration(request),
                                                clock.instant()))
                        : failed(request, reason);
        client.resource(response).updateStatus();
        return ReconcileResult.done();
    }

    private Duration requestedDuration(CertificateSigningRequest request) {
        Integer seconds = request.getSpec().getExpirationSeconds();
        return seconds == null ? authority.maxDuration() : Duration.ofSeconds(seconds);
    }

    private static CertificateSigningRequest withCertificate(
            CertificateSigningRequest request, String pem) {
        var base64 = Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        return new CertificateSigningRequestBuilder(request)
                .editOrNewStatus()
                .withCertificate(base64)
                .endStatus()
                .build();
    }

    private CertificateSigningRequest failed(CertificateSigningRequest request, String reason) {
        return new CertificateSigningRequestBuilder(request)
                .editOrNewStatus()
                .addNewCondition()
                .withType("Failed")
                .withStatus("True")
                .withReason("SignerValidationFailure")
                .withMessage(reason)
                .withLastUpdateTime(ApiTimestamps.seconds(clock.instant()))
                .endCondition()
                .endStatus()
                .build();
    }
}
