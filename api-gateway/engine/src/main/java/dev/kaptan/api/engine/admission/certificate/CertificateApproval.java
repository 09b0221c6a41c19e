package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.authorization.Authorizer;

/** Lets only those approve or deny a certificate request who may {@code approve} for its signer. */
public final class CertificateApproval implements AdmissionPlugin {

    private final SignerPermissions rights;

    public CertificateApproval(Authorizer authorizer) {
        this.rights = new SignerPermissions(authorizer);
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (SignerPermissions.isAbout(request, "approval")) {
            rights.require(request, "approve");
        }
    }
}
