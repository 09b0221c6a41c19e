package dev.kaptan.api.model.builtin.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.x509.MalformedX509Exception;
import dev.kaptan.helpers.x509.ParsedCertificate;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The strategy for CertificateSigningRequests, based on upstream's registry/certificates. Admission
 * records the requesting user in the spec.
 */
public final class CertificateSigningRequestStrategy extends StatusStrategy {

    private static final int MIN_EXPIRATION_SECONDS = 600;
    private static final String LEGACY = "kubernetes.io/legacy-unknown";

    private static final List<String> USAGES =
            List.of(
                    "any",
                    "cert sign",
                    "client auth",
                    "code signing",
                    "content commitment",
                    "crl sign",
                    "data encipherment",
                    "decipher only",
                    "digital signature",
                    "email protection",
                    "encipher only",
                    "ipsec end system",
                    "ipsec tunnel",
                    "ipsec user",
                    "key agreement",
                    "key encipherment",
                    "microsoft sgc",
                    "netscape sgc",
                    "ocsp signing",
                    "s/mime",
                    "server auth",
                    "signing",
                    "timestamping");

    /**
     * Validates a PEM certificate request. The caller supplies it, because this module cannot parse
     * one.
     */
    @FunctionalInterface
    public interface CsrValidator {

        /**
         * Returns the validation error, or an empty string if the request is valid.
         *
         * @param pem the request as the client sent it
         */
        String validate(byte[] pem);
    }

    private final CsrValidator check;

    /** Creates a strategy that checks only the type of the PEM block. */
    public CertificateSigningRequestStrategy() {
        this(pem ->
                PemBlock.first(new String(pem, US_ASCII), "CERTIFICATE REQUEST") != null
                        ? ""
                        : "PEM block type must be CERTIFICATE REQUEST");
    }

    public CertificateSigningRequestStrategy(CsrValidator check) {
        this.check = check;
    }

    /** Upstream accepts any name that is a valid path segment. */
    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    /** Restores the old spec, which is immutable because the signer relies on what was approved. */
    @Override
    public void prepareForUpdate(ObjectNode request, ObjectNode old) {
        super.prepareForUpdate(request, old);
        KindStrategySupport.restoreField(request, old, "spec");
    }

    /** Undoes changes to an Approved or Denied condition. Validation rejects a new one. */
    @Override
    public void prepareForStatusUpdate(ObjectNode request, ObjectNode old) {
        super.prepareForStatusUpdate(request, old);
        for (ObjectNode decision : decisions(request)) {
            decisions(old).stream()
                    .filter(before -> before.path("type").equals(decision.path("type")))
                    .findFirst()
                    .ifPresent(before -> decision.removeAll().setAll(before));
        }
    }

    /** The {@code approval} subresource changes only the conditions and the metadata. */
    @Override
    public @Nullable SubresourceStrategy subresourceStrategy(String subresource) {
        return subresource.equals("approval") ? new ApprovalStrategy() : null;
    }

    private static final class ApprovalStrategy implements SubresourceStrategy {

        @Override
        public void prepare(ObjectNode request, ObjectNode old) {
            JsonNode conditions = Json.at(request, "status", "conditions");
            KindStrategySupport.restoreField(request, old, "spec");

            KindStrategySupport.restoreField(request, old, "status");
            ObjectNode status = Json.ensureObject(request, "status");
            status.remove("conditions");
            if (!conditions.isMissingNode()) {
                status.set("conditions", conditions);
            }
        }

        @Override
        public void validate(Field request, Field old) {
            ObjectMetaValidation.validateUpdate(request, old);
            CsrConditionValidation.validate(request, old);
        }
    }

    @Override
    public void validateStatusUpdate(Field request, Field old) {
        CsrConditionValidation.validate(request, old);
        for (String type : List.of("Approved", "Denied")) {
            Field conditions = request.get("status", "conditions");
            conditions.forbiddenIf(
                    CsrConditionValidation.count(conditions, type)
                            > CsrConditionValidation.count(old.get("status", "conditions"), type),
                    "updates may not add a condition of type \"%s\"".formatted(type));
        }
        Field before = old.get("status", "certificate");
        Field certificate = request.get("status", "certificate");
        if (!certificate.is(before.text())) {
            certificate.forbiddenIf(
                    !before.isEmpty(), "updates may not modify existing certificate content");
            checkCertificate(certificate);
        }
    }

    private static void checkCertificate(Field chain) {
        String error =
                chain.isEmpty()
                        ? ""
                        : certificateError(Base64.getMimeDecoder().decode(chain.text()));
        if (!error.isEmpty()) {
            chain.invalid("<certificate data>", error);
        }
    }

    private static String certificateError(byte[] pem) {
        List<PemBlock> blocks = PemBlock.parseAll(new String(pem, US_ASCII));
        for (PemBlock block : blocks) {
            if (!block.type().equals(PemBlock.CERTIFICATE)) {
                return "only CERTIFICATE PEM blocks are allowed, found \"%s\""
                        .formatted(block.type());
            } else if (block.hasHeaders()) {
                return "no PEM block headers are permitted";
            }
            try {
                ParsedCertificate.parse(block.content());
            } catch (MalformedX509Exception malformed) {
                return String.valueOf(malformed.getMessage());
            }
        }
        return blocks.isEmpty() ? "must contain at least one CERTIFICATE PEM block" : "";
    }

    @Override
    public void validateCreate(Field request) {
        Field spec = request.get("spec");
        Field pem = spec.get("request");
        String error = check.validate(Base64.getMimeDecoder().decode(pem.text()));
        pem.invalidIf(!error.isEmpty(), error);
        checkUsages(spec.get("usages"));
        Field signer = spec.get("signerName");
        if (signer.is(LEGACY)) {
            signer.invalid("the legacy signerName is not allowed via this API version");
        } else {
            SignerNameValidation.validate(signer);
        }
        Field seconds = spec.get("expirationSeconds");
        seconds.invalidIf(
                seconds.isSet() && seconds.number() < MIN_EXPIRATION_SECONDS,
                "may not specify a duration less than 600 seconds (10 minutes)");
    }

    private static void checkUsages(Field usages) {
        usages.require();
        Set<String> seen = new HashSet<>();
        for (Field usage : usages.items()) {
            usage.requireOneOf(USAGES);
            usage.requireNew(seen);
        }
    }

    @Override
    public List<String> resetFields(String subresource) {
        return switch (subresource) {
            case "status" -> List.of("spec", "status.conditions");
            case "approval" -> List.of("spec", "status.certificate");
            default -> List.of("spec");
        };
    }

    private static List<ObjectNode> decisions(ObjectNode request) {
        return CsrConditionValidation.of(request).stream()
                .filter(CsrConditionValidation::isApprovalDecision)
                .toList();
    }
}
