package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.certificate.CertificateRequest;
import dev.kaptan.service.certificate.MalformedCsrException;

import java.util.Base64;

/** Rejects requests for client certificates in the group {@code system:masters}. */
public final class CertificateSubjectRestriction implements ValidatingAdmissionPlugin {

    private static final String SIGNER = "kubernetes.io/kube-apiserver-client";

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (request.operation() != Operation.CREATE
                || !request.isFor(SignerPermissionChecker.GROUP, "certificatesigningrequests")
                || !Json.text(request.requireObject(), "spec", "signerName").equals(SIGNER)) {
            return;
        }
        String base64 = Json.text(request.requireObject(), "spec", "request");
        if (parse(request, base64).identity().organizations().contains(User.MASTERS_GROUP)) {
            throw request.forbidden(
                    "use of " + SIGNER + " signer with system:masters group is not allowed");
        }
    }

    private static CertificateRequest parse(AdmissionAttributes request, String base64) {
        try {
            return CertificateRequest.parse(Base64.getMimeDecoder().decode(base64));
        } catch (MalformedCsrException malformed) {
            throw request.forbidden("failed to parse CSR: " + malformed.getMessage());
        }
    }
}
