package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The strategy for PodCertificateRequests (KEP-4317). The API server's admission verifies the key
 * and the issued certificate, which needs a PKCS #10 parser and a clock.
 */
public final class PodCertificateRequestStrategy extends StatusStrategy {

    /** The shortest lifetime of a Pod's certificate. */
    public static final long MIN_LIFETIME_SECONDS = 3600;

    private static final long DAY_SECONDS = 86_400;
    private static final int MAX_UID_LENGTH = 128;
    private static final int MAX_ANNOTATION_BYTES = 256 * 1024;
    private static final List<String> OUTCOMES = List.of("Issued", "Denied", "Failed");

    /** Returns the longest lifetime that may be requested from a signer. */
    public static long maxLifetimeSeconds(String signer) {
        String domain = signer.split("/", -1)[0];
        return domain.equals("kubernetes.io") || domain.endsWith(".kubernetes.io")
                ? DAY_SECONDS
                : 91 * DAY_SECONDS;
    }

    /** Validates the annotations that a Pod's author passes to the signer. */
    public static void validateUserAnnotations(
            JsonNode annotations, String path, FieldErrors errors) {
        for (String key : annotations.propertyNames()) {
            List<String> problems = NameValidation.qualifiedName(key.toLowerCase(Locale.ROOT));
            errors.invalid(path, key, problems);
            if (problems.isEmpty() && !key.contains("/")) {
                errors.invalid(
                        path, key, "must be a domain-prefixed key (such as \"acme.io/foo\")");
            }
        }
        if (!ObjectMetaValidation.annotationsFit(annotations)) {
            errors.tooLong(path, MAX_ANNOTATION_BYTES);
        }
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode request) {
        var errors = new FieldErrors();
        JsonNode spec = request.path("spec");
        SignerNameValidation.validate("spec.signerName", Json.text(spec, "signerName"), errors);
        for (String object : List.of("pod", "serviceAccount", "node")) {
            validateReference(spec, object, errors);
        }
        validateUserAnnotations(
                spec.path("unverifiedUserAnnotations"), "spec.unverifiedUserAnnotations", errors);
        long seconds = spec.path("maxExpirationSeconds").asLong(0);
        long max = maxLifetimeSeconds(Json.text(spec, "signerName"));
        if (seconds < MIN_LIFETIME_SECONDS || seconds > max) {
            errors.invalid(
                    "spec.maxExpirationSeconds",
                    seconds,
                    "must be in the range [%d, %d]".formatted(MIN_LIFETIME_SECONDS, max));
        }
        return errors.causes();
    }

    private static void validateReference(JsonNode spec, String object, FieldErrors errors) {
        String name = Json.text(spec, object + "Name");
        errors.invalid("spec." + object + "Name", name, NameValidation.dnsSubdomain(name));
        String uid = Json.text(spec, object + "UID");
        if (uid.isEmpty()) {
            errors.invalid("spec." + object + "UID", uid, "must not be empty");
        } else if (uid.length() > MAX_UID_LENGTH) {
            errors.tooLong("spec." + object + "UID", MAX_UID_LENGTH);
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode request, ObjectNode old) {
        var errors = new FieldErrors();
        if (!SemanticEquality.isEqual(request.path("spec"), old.path("spec"))) {
            errors.immutable("spec", request.path("spec"));
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode request, ObjectNode old) {
        var errors = new FieldErrors();
        JsonNode status = request.path("status");
        validateConditions(status.path("conditions"), errors);
        if (errors.isEmpty() && !SemanticEquality.isEqual(status, old.path("status"))) {
            String problem = transitionProblem(status, old.path("status"));
            if (problem != null) {
                errors.invalidWithoutValue("status", problem);
            }
        }
        return errors.causes();
    }

    private static void validateConditions(JsonNode conditions, FieldErrors errors) {
        for (int i = 0; i < conditions.size(); i++) {
            String path = "status.conditions.[" + i + "]";
            String type = Json.text(conditions.get(i), "type");
            String status = Json.text(conditions.get(i), "status");
            if (!OUTCOMES.contains(type)) {
                errors.notSupported(path + ".type", type, OUTCOMES);
            } else if (i > 0) {
                errors.invalid(
                        path + ".type",
                        type,
                        "There may be at most one condition with type \"Issued\", \"Denied\", or"
                                + " \"Failed\"");
            } else if (!status.equals("True")) {
                errors.notSupported(path + ".status", status, List.of("True"));
            }
        }
        ConditionValidation.validate(conditions, "status.conditions", errors);
    }

    private static @Nullable String transitionProblem(JsonNode status, JsonNode old) {
        if (!old.path("conditions").isEmpty()) {
            return "immutable after PodCertificateRequest is issued, denied, or failed";
        }
        boolean hasCertificate =
                Stream.of("certificateChain", "notBefore", "beginRefreshAt", "notAfter")
                        .anyMatch(field -> !Json.text(status, field).isEmpty());
        return switch (Json.text(status.path("conditions").path(0), "type")) {
            case "Issued" -> null;
            case "" ->
                    hasCertificate
                            ? "status is immutable unless transitioning to \"Issued\", \"Denied\","
                                    + " or \"Failed\""
                            : null;
            default ->
                    hasCertificate
                            ? "non-condition status fields must be empty when denying or failing"
                                    + " the PodCertificateRequest"
                            : null;
        };
    }
}
