package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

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
    public static void validateUserAnnotations(Field annotations) {
        for (String key : annotations.keys()) {
            String lower = key.toLowerCase(Locale.ROOT);
            List<String> problems = NameValidation.qualifiedName(lower);
            if (key.isEmpty()) {
                annotations.required("");
            } else if (!problems.isEmpty()) {
                problems.forEach(problem -> annotations.invalid(lower, problem));
            } else if (!key.contains("/")) {
                annotations.invalid(
                        lower, "must be a domain-prefixed key (such as \"acme.io/foo\")");
            }
        }
        if (!ObjectMetaValidation.annotationsFit(annotations.value())) {
            annotations.tooLong(MAX_ANNOTATION_BYTES);
        }
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field request) {
        Field spec = request.get("spec");
        SignerNameValidation.validate(spec.get("signerName"));
        for (String object : List.of("pod", "serviceAccount", "node")) {
            spec.get(object + "Name").check(NameValidation::dnsSubdomain);
            Field uid = spec.get(object + "UID").or("");
            uid.invalidIf(uid.isEmpty(), "must not be empty");
            uid.limitLength(MAX_UID_LENGTH);
        }
        validateUserAnnotations(spec.get("unverifiedUserAnnotations"));
        long max = maxLifetimeSeconds(spec.get("signerName").text());
        spec.get("maxExpirationSeconds")
                .requireBetween(
                        MIN_LIFETIME_SECONDS,
                        max,
                        "must be in the range [%d, %d]".formatted(MIN_LIFETIME_SECONDS, max));
    }

    @Override
    public void validateUpdate(Field request, Field old) {
        request.get("spec").requireUnchanged(old.get("spec"));
    }

    @Override
    public void validateStatusUpdate(Field request, Field old) {
        Field status = request.get("status");
        validateConditions(status.get("conditions"));
        if (!status.hasErrors() && status.differsFrom(old.get("status"))) {
            String problem = transitionProblem(status.value(), old.get("status").value());
            if (problem != null) {
                status.invalidWithoutValue(problem);
            }
        }
    }

    private static void validateConditions(Field conditions) {
        for (int i = 0; i < conditions.size(); i++) {
            Field condition = conditions.reportedAt("status.conditions.").item(i);
            Field type = condition.get("type");
            if (!OUTCOMES.contains(type.text())) {
                type.requireOneOf(OUTCOMES);
            } else if (i > 0) {
                type.invalid(
                        "There may be at most one condition with type \"Issued\", \"Denied\", or"
                                + " \"Failed\"");
            } else {
                condition.get("status").requireOneOf("True");
            }
        }
        ConditionValidation.validate(conditions);
    }

    private static @Nullable String transitionProblem(JsonNode status, JsonNode old) {
        if (!old.path("conditions").isEmpty()) {
            return "immutable after PodCertificateRequest is issued, denied, or failed";
        }
        boolean hasCertificate =
                Stream.of("certificateChain", "notBefore", "beginRefreshAt", "notAfter")
                        .anyMatch(field -> !Field.of(status).get(field).isEmpty());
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

    @Override
    protected boolean statusUpdateKeepsMetadata() {
        return true;
    }
}
