package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates a CRD's {@code spec.conversion}. */
final class CrdConversionValidation {

    private static final String PATH = "spec.conversion.";
    private static final String CLIENT = PATH + "webhookClientConfig";
    private static final String REVIEWS = PATH + "conversionReviewVersions";

    /** The ConversionReview versions that upstream supports. */
    private static final List<String> SUPPORTED_REVIEW_VERSIONS = List.of("v1", "v1beta1");

    private CrdConversionValidation() {}

    static void validate(JsonNode conversion, FieldErrors fieldErrors) {
        if (!conversion.isObject()) {
            return;
        }
        JsonNode strategy = conversion.path("strategy");
        CrdGroupAndScopeValidation.requireOneOf(
                strategy, List.of("None", "Webhook"), PATH + "strategy", fieldErrors);
        JsonNode webhook = conversion.path("webhook");
        if (strategy.asString("").equals("Webhook")) {
            validateClientConfig(webhook.path("clientConfig"), fieldErrors);
            validateReviewVersions(webhook.path("conversionReviewVersions"), fieldErrors);
            return;
        }
        String superfluous = "should not be set when strategy is not set to Webhook";
        if (webhook.path("clientConfig").isObject()) {
            fieldErrors.forbidden(CLIENT, superfluous);
        }
        if (!webhook.path("conversionReviewVersions").isEmpty()) {
            fieldErrors.forbidden(REVIEWS, superfluous);
        }
    }

    private static void validateClientConfig(JsonNode client, FieldErrors fieldErrors) {
        if (!client.isObject()) {
            fieldErrors.required(CLIENT, "required when strategy is set to Webhook");
        } else if (client.path("url").isString() == client.path("service").isObject()) {
            fieldErrors.required(CLIENT, "exactly one of url or service is required");
        } else if (client.path("url").isString()) {
            validateUrl(client.path("url").asString(), fieldErrors);
        } else {
            validateService(client.path("service"), fieldErrors);
        }
    }

    private static void validateUrl(String url, FieldErrors fieldErrors) {
        String field = CLIENT + ".url";
        URI uri;
        try {
            uri = URI.create(url);
        } catch (IllegalArgumentException e) {
            fieldErrors.required(field, "url must be a valid URL: " + e.getMessage());
            return;
        }
        if (!"https".equals(uri.getScheme())) {
            fieldErrors.invalid(
                    field,
                    String.valueOf(uri.getScheme()),
                    "'https' is the only allowed URL scheme; desired format:"
                            + " https://host[/path]");
        }
        if (uri.getHost() == null) {
            fieldErrors.invalid(
                    field, "", "host must be specified; desired format: https://host[/path]");
        }
        if (uri.getUserInfo() != null) {
            fieldErrors.invalid(
                    field, uri.getUserInfo(), "user information is not permitted in the URL");
        }
        if (uri.getFragment() != null) {
            fieldErrors.invalid(field, uri.getFragment(), "fragments are not permitted in the URL");
        }
        if (uri.getQuery() != null) {
            fieldErrors.invalid(
                    field, uri.getQuery(), "query parameters are not permitted in the URL");
        }
    }

    private static void validateService(JsonNode service, FieldErrors fieldErrors) {
        String path = CLIENT + ".service.";
        if (service.path("name").asString("").isEmpty()) {
            fieldErrors.required(path + "name", "service name is required");
        }
        if (service.path("namespace").asString("").isEmpty()) {
            fieldErrors.required(path + "namespace", "service namespace is required");
        }
        long port = service.path("port").asLong(443);
        if (!NameValidation.portNumber(port).isEmpty()) {
            String detail =
                    "port is not valid: " + String.join(",", NameValidation.portNumber(port));
            fieldErrors.invalidValue(path + "port", Long.toString(port), detail);
        }
        String urlPath = service.path("path").asString("/");
        if (!urlPath.startsWith("/")) {
            fieldErrors.invalid(path + "path", urlPath, "must start with a '/'");
        }
    }

    private static void validateReviewVersions(JsonNode versions, FieldErrors fieldErrors) {
        if (versions.isEmpty()) {
            fieldErrors.required(REVIEWS, "");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < versions.size(); i++) {
            String version = versions.get(i).asString("");
            String field = REVIEWS + "[" + i + "]";
            if (!seen.add(version)) {
                fieldErrors.invalid(field, version, "duplicate version");
            } else {
                NameValidation.dns1035Label(version)
                        .forEach(wrong -> fieldErrors.invalid(field, version, wrong));
            }
        }
        if (seen.stream().noneMatch(SUPPORTED_REVIEW_VERSIONS::contains)) {
            fieldErrors.invalidValue(
                    REVIEWS,
                    ErrorValueFormatter.json(versions),
                    "must include at least one of " + String.join(", ", SUPPORTED_REVIEW_VERSIONS));
        }
    }
}
