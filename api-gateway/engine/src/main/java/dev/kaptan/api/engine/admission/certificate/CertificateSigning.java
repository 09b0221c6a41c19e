package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allows only users with the {@code sign} permission for its signer to write a
 * CertificateSigningRequest's certificate or conditions.
 */
public final class CertificateSigning implements ValidatingAdmissionPlugin {

    private final SignerPermissionChecker permissions;

    public CertificateSigning(Authorizer authorizer) {
        this.permissions = new SignerPermissionChecker(authorizer);
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (SignerPermissionChecker.isUpdateOf(request, "status")
                && (changes(request, "certificate") || changes(request, "conditions"))) {
            permissions.require(request, "sign");
        }
    }

    private static boolean changes(AdmissionAttributes request, String field) {
        return !status(request.object(), field).equals(status(request.oldObject(), field));
    }

    private static JsonNode status(@Nullable ObjectNode object, String field) {
        return object == null ? Json.object() : Json.at(object, "status", field);
    }
}
