package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.x509.MalformedX509Exception;
import dev.kaptan.helpers.x509.ParsedRequest;
import dev.kaptan.helpers.x509.SubjectKey;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.service.certificate.CertificateRequest;
import dev.kaptan.service.certificate.MalformedCsrException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.Base64;

/**
 * Verifies the key of a new PodCertificateRequest, and the signer's permission and certificate.
 * This plugin cannot be disabled, because upstream does this in its registry.
 */
public final class PodCertificateVerifier implements ValidatingAdmissionPlugin {

    private static final int MAX_STUB_BYTES = 10 * 1024;

    private final SignerPermissionChecker permissions;
    private final Clock clock;

    public PodCertificateVerifier(Authorizer authorizer, Clock clock) {
        this.permissions = new SignerPermissionChecker(authorizer);
        this.clock = clock;
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        Kind kind = request.served().kind();
        ObjectNode object = request.object();
        if (object == null
                || !kind.plural().equals("podcertificaterequests")
                || !kind.group().equals(SignerPermissionChecker.GROUP)) {
            return;
        }
        Field root = Field.of(object);
        ObjectNode old = request.oldObject();
        if (old == null) {
            validateKey(root);
        } else if (!SemanticEquality.isEqual(object.path("status"), old.path("status"))) {
            validateResponse(request.user(), root);
        }
        if (root.hasErrors()) {
            throw ApiException.invalid(kind.group(), kind.kind(), request.name(), root.causes());
        }
    }

    private static byte[] stub(JsonNode request) {
        return Base64.getMimeDecoder().decode(Json.text(request, "spec", "stubPKCS10Request"));
    }

    private static SubjectKey key(JsonNode request) {
        return ParsedRequest.parse(stub(request)).key();
    }

    private static void validateKey(Field request) {
        Field stub = request.get("spec", "stubPKCS10Request");
        int size = stub(request.value()).length;
        if (size == 0) {
            request.get("spec")
                    .invalidWithoutValue(
                            "exactly one of (stubPKCS10Request) or (pkixPublicKey,"
                                    + " proofOfPossession) must be set");
        } else if (size > MAX_STUB_BYTES) {
            stub.tooLong(MAX_STUB_BYTES);
        } else {
            try {
                validateType(stub, key(request.value()));
                if (!request.hasErrors()) {
                    CertificateRequest.of(stub(request.value()));
                }
            } catch (MalformedX509Exception malformed) {
                stub.invalidWithoutValue("must be a valid PKCS#10 CSR");
            } catch (MalformedCsrException unsigned) {
                stub.invalidWithoutValue("invalid signature");
            }
        }
    }

    private static void validateType(Field stub, SubjectKey key) {
        switch (key.algorithm()) {
            case ED25519 -> {}
            case ECDSA -> {
                if (key.bits() < 256) {
                    stub.invalid(
                            "curve P-" + key.bits(),
                            "elliptic public keys must use curve P256, P384, or P521");
                }
            }
            case RSA -> {
                int bits = Math.ceilDiv(key.bits(), Byte.SIZE) * Byte.SIZE;
                if (bits != 3072 && bits != 4096) {
                    stub.invalid(
                            bits + "-bit modulus", "RSA keys must have modulus size 3072 or 4096");
                }
            }
            case DSA, UNKNOWN ->
                    stub.invalidWithoutValue(
                            "unknown public key type; supported types are Ed25519, ECDSA, and RSA");
        }
    }

    private void validateResponse(User user, Field request) {
        Field signer = request.get("spec", "signerName");
        if (!permissions.allows(user, "sign", signer.text())) {
            signer.forbidden(
                    "User \"%s\" is not permitted to \"sign\" for signer \"%s\""
                            .formatted(user.name(), signer.text()));
        } else if (request.get("status", "conditions").item(0).get("type").is("Issued")) {
            new IssuedCertificateValidation(request)
                    .validate(key(request.value()), clock.instant());
        }
    }
}
