package dev.kaptan.api.engine.certificate;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.authorization.Authorizer;

/** Lets only those approve or deny a certificate request who may {@code approve} for its signer. */
public final class CertificateApproval implements AdmissionPlugin {

    private final SignerRights rights;

    public CertificateApproval(Authorizer authorizer) {
        this.rights = new SignerRights(authorizer);
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (SignerRights.isAbout(request, "approval")) {
            rights.require(request, "approve");
        }
    }
}
