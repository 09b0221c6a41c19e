package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.plugin.authorization.Authorizer;

/**
 * Allows only users with the {@code approve} permission for its signer to approve or deny a
 * CertificateSigningRequest.
 */
public final class CertificateApproval implements AdmissionPlugin {

    private final SignerPermissionChecker permissions;

    public CertificateApproval(Authorizer authorizer) {
        this.permissions = new SignerPermissionChecker(authorizer);
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (SignerPermissionChecker.isUpdateOf(request, "approval")) {
            permissions.require(request, "approve");
        }
    }
}
