package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

/**
 * Checks permissions on the virtual resource {@code signers}, for one signer or a whole domain
 * ({@code kubernetes.io/*}).
 */
record SignerPermissionChecker(Authorizer authorizer) {

    static final String GROUP = "certificates.k8s.io";

    /** Returns whether the request updates the given subresource of a CertificateSigningRequest. */
    static boolean isUpdateOf(AdmissionAttributes request, String subresource) {
        var kind = request.served().kind();
        return request.operation() == Operation.UPDATE
                && request.subresource().equals(subresource)
                && kind.group().equals(GROUP)
                && kind.plural().equals("certificatesigningrequests");
    }

    /**
     * Rejects users without permission for the signer of the stored request.
     *
     * @param verb {@code approve} or {@code sign}
     */
    void require(AdmissionAttributes request, String verb) {
        var old = request.oldObject();
        String signer = old == null ? "" : Json.text(old, "spec", "signerName");
        if (!allows(request.user(), verb, signer)) {
            throw request.forbidden(
                    "user not permitted to %s requests with signerName \"%s\""
                            .formatted(verb, signer));
        }
    }

    boolean allows(User user, String verb, String signer) {
        String domain = signer.substring(0, Math.max(signer.indexOf('/'), 0));
        return isAllowed(user, verb, signer) || isAllowed(user, verb, domain + "/*");
    }

    private boolean isAllowed(User user, String verb, String signer) {
        var requested = new RequestInfo(true, verb, "", GROUP, "*", "", "signers", "", signer);
        return authorizer.authorize(user, requested) instanceof Decision.Allowed;
    }
}
