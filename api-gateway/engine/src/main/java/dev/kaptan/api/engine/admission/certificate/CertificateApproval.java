package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

/**
 * Allows only users with the {@code approve} permission for its signer to approve or deny a
 * CertificateSigningRequest.
 */
public final class CertificateApproval implements ValidatingAdmissionPlugin {

    private final SignerPermissionChecker permissions;

    public CertificateApproval(Authorizer authorizer) {
        this.permissions = new SignerPermissionChecker(authorizer);
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (SignerPermissionChecker.isUpdateOf(request, "approval")) {
            permissions.require(request, "approve");
        }
    }
}
