package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets only those write a certificate, or the conditions beside it, who may {@code sign} for the
 * request's signer.
 */
public final class CertificateSigning implements AdmissionPlugin {

    private final SignerPermissions rights;

    public CertificateSigning(Authorizer authorizer) {
        this.rights = new SignerPermissions(authorizer);
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (SignerPermissions.isAbout(request, "status")
                && (changes(request, "certificate") || changes(request, "conditions"))) {
            rights.require(request, "sign");
        }
    }

    private static boolean changes(AdmissionRequest request, String field) {
        return !status(request.object(), field).equals(status(request.old(), field));
    }

    private static JsonNode status(@Nullable ObjectNode object, String field) {
        return object == null ? Json.object() : Json.at(object, "status", field);
    }
}
