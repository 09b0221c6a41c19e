package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.authorization.Authorizer;

/**
 * Allows only users with the {@code approve} permission for its signer to approve or deny a
 * CertificateSigningRequest.
 */
public final class CertificateApproval implements AdmissionPlugin {

    private final SignerPermissions permissions;

    public CertificateApproval(Authorizer authorizer) {
        this.permissions = new SignerPermissions(authorizer);
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (SignerPermissions.isUpdateOf(request, "approval")) {
            permissions.require(request, "approve");
        }
    }
}
