package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.service.certificate.CertificateRequest;
import dev.kaptan.service.certificate.MalformedCsrException;

import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.Set;

/**
 * Verifies the key of a new PodCertificateRequest, and the signer's permission and certificate.
 * This plugin cannot be disabled, because upstream does this in its registry.
 */
public final class PodCertificateVerifier implements ValidatingAdmissionPlugin {

    private static final int MAX_STUB_BYTES = 10 * 1024;

    /** As text, because Bouncy Castle's constant would make every start verify its signed jar. */
    private static final String RSA = "1.2.840.113549.1.1.1";

    private static final String ED25519 = "1.3.101.112";

    /** The object identifiers of P-256, P-384 and P-521. */
    private static final Set<String> CURVES =
            Set.of("1.2.840.10045.3.1.7", "1.3.132.0.34", "1.3.132.0.35");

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

    private static SubjectPublicKeyInfo key(JsonNode request) {
        String pem = PemBlock.of("CERTIFICATE REQUEST", stub(request)).text();
        return CertificateRequest.parse(pem.getBytes(StandardCharsets.US_ASCII)).publicKey();
    }

    private static void validateKey(Field request) {
        Field stub = request.get("spec", "stubPKCS10Request");
        int size = stub(request.value()).length;
        if (size == 0) {
            stub.required("");
        } else if (size > MAX_STUB_BYTES) {
            stub.tooLong(MAX_STUB_BYTES);
        } else {
            try {
                if (!isSupported(key(request.value()))) {
                    stub.invalidWithoutValue(
                            "the key must be RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521 or"
                                    + " ED25519");
                }
            } catch (MalformedCsrException | IOException invalid) {
                stub.invalidWithoutValue(String.valueOf(invalid.getMessage()));
            }
        }
    }

    private static boolean isSupported(SubjectPublicKeyInfo key) throws IOException {
        var algorithm = key.getAlgorithm();
        if (algorithm.getAlgorithm().getId().equals(RSA)) {
            int bits = RSAPublicKey.getInstance(key.parsePublicKey()).getModulus().bitLength();
            return bits == 3072 || bits == 4096;
        }
        return algorithm.getAlgorithm().getId().equals(ED25519)
                || CURVES.contains(String.valueOf(algorithm.getParameters()));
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
