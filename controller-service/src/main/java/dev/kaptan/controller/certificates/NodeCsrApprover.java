package dev.kaptan.controller.certificates;

import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.service.certificate.CertificateRequest;

import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Approves node client certificates if a SubjectAccessReview allows the requester, like upstream's
 * {@code sarapprove}. {@link KubeletServingCsrPolicy} decides on serving certificates.
 *
 * @param serving the client that approves serving certificates, which upstream's ServiceAccount
 *     does not do
 */
record NodeCsrApprover(KubernetesClient client, KubernetesClient serving) {

    private static final String SELF_CLIENT_MESSAGE =
            "Auto approving self kubelet client certificate after SubjectAccessReview.";
    private static final String CLIENT_MESSAGE =
            "Auto approving kubelet client certificate after SubjectAccessReview.";

    ReconcileResult take(CertificateSigningRequest request) {
        var state = new CsrState(request);
        if (state.isDecided()) {
            return ReconcileResult.done();
        }
        var spec = request.getSpec();
        var signer = BuiltInSigner.named(spec.getSignerName());
        if (signer == null || signer == BuiltInSigner.API_CLIENT) {
            return ReconcileResult.done();
        }
        var signed = state.parsedRequest();
        if (!signer.validate(signed, spec.getUsages()).isEmpty()) {
            return ReconcileResult.done();
        }
        return signer == BuiltInSigner.KUBELET_CLIENT
                ? client(request, signed)
                : serving(request, signed);
    }

    private ReconcileResult client(CertificateSigningRequest request, CertificateRequest signed) {
        boolean own = request.getSpec().getUsername().equals(signed.identity().user());
        if (own && isAuthorized(request, "selfnodeclient")) {
            return approve(client, request, SELF_CLIENT_MESSAGE);
        }
        // Retry if unauthorized, because the permission may be granted later.
        return isAuthorized(request, "nodeclient")
                ? approve(client, request, CLIENT_MESSAGE)
                : ReconcileResult.retry();
    }

    private ReconcileResult serving(CertificateSigningRequest request, CertificateRequest signed) {
        return new KubeletServingCsrPolicy(serving).isForItself(request, signed)
                ? approve(serving, request, KubeletServingCsrPolicy.MESSAGE)
                : ReconcileResult.done();
    }

    private boolean isAuthorized(CertificateSigningRequest request, String subresource) {
        var spec = request.getSpec();
        var review =
                new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(spec.getUsername())
                        .withUid(spec.getUid())
                        .withGroups(spec.getGroups())
                        .withExtra(spec.getExtra())
                        .withNewResourceAttributes()
                        .withGroup("certificates.k8s.io")
                        .withResource("certificatesigningrequests")
                        .withSubresource(subresource)
                        .withVerb("create")
                        .endResourceAttributes()
                        .endSpec()
                        .build();
        var response = client.authorization().v1().subjectAccessReview().create(review);
        return Boolean.TRUE.equals(response.getStatus().getAllowed());
    }

    private static ReconcileResult approve(
            KubernetesClient user, CertificateSigningRequest request, String message) {
        user.certificates()
                .v1()
                .certificateSigningRequests()
                .withName(request.getMetadata().getName())
                .approve(
                        new CertificateSigningRequestConditionBuilder()
                                .withType("Approved")
                                .withStatus("True")
                                .withReason("AutoApproved")
                                .withMessage(message)
                                .build());
        return ReconcileResult.done();
    }
}
