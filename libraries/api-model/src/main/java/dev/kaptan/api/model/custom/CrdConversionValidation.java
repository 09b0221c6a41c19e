package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.names.NameValidation;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** How objects are converted between versions. */
final class CrdConversionValidation {

    private static final String PATH = "spec.conversion.";
    private static final String CLIENT = PATH + "webhookClientConfig";
    private static final String REVIEWS = PATH + "conversionReviewVersions";

    /** The versions of ConversionReview that upstream speaks. */
    private static final List<String> KNOWN = List.of("v1", "v1beta1");

    private CrdConversionValidation() {}

    static void check(JsonNode conversion, SchemaFieldErrors faults) {
        if (!conversion.isObject()) {
            return;
        }
        JsonNode strategy = conversion.path("strategy");
        CrdScopeValidation.oneOf(strategy, List.of("None", "Webhook"), PATH + "strategy", faults);
        JsonNode webhook = conversion.path("webhook");
        if (strategy.asString("").equals("Webhook")) {
            client(webhook.path("clientConfig"), faults);
            reviews(webhook.path("conversionReviewVersions"), faults);
            return;
        }
        String superfluous = "should not be set when strategy is not set to Webhook";
        if (webhook.path("clientConfig").isObject()) {
            faults.forbidden(CLIENT, superfluous);
        }
        if (!webhook.path("conversionReviewVersions").isEmpty()) {
            faults.forbidden(REVIEWS, superfluous);
        }
    }

    private static void client(JsonNode client, SchemaFieldErrors faults) {
        if (!client.isObject()) {
            faults.required(CLIENT, "required when strategy is set to Webhook");
        } else if (client.path("url").isString() == client.path("service").isObject()) {
            faults.required(CLIENT, "exactly one of url or service is required");
        } else if (client.path("url").isString()) {
            url(client.path("url").asString(), faults);
        } else {
            service(client.path("service"), faults);
        }
    }

    private static void url(String url, SchemaFieldErrors faults) {
        String field = CLIENT + ".url";
        URI uri;
        try {
            uri = URI.create(url);
        } catch (IllegalArgumentException e) {
            faults.required(field, "url must be a valid URL: " + e.getMessage());
            return;
        }
        if (!"https".equals(uri.getScheme())) {
            faults.invalid(
                    field,
                    String.valueOf(uri.getScheme()),
                    "'https' is the only allowed URL scheme; desired format:"
                            + " https://host[/path]");
        }
        if (uri.getHost() == null) {
            faults.invalid(
                    field, "", "host must be specified; desired format: https://host[/path]");
        }
        if (uri.getUserInfo() != null) {
            faults.invalid(
                    field, uri.getUserInfo(), "user information is not permitted in the URL");
        }
        if (uri.getFragment() != null) {
            faults.invalid(field, uri.getFragment(), "fragments are not permitted in the URL");
        }
        if (uri.getQuery() != null) {
            faults.invalid(field, uri.getQuery(), "query parameters are not permitted in the URL");
        }
    }

    private static void service(JsonNode service, SchemaFieldErrors faults) {
        String path = CLIENT + ".service.";
        if (service.path("name").asString("").isEmpty()) {
            faults.required(path + "name", "service name is required");
        }
        if (service.path("namespace").asString("").isEmpty()) {
            faults.required(path + "namespace", "service namespace is required");
        }
        long port = service.path("port").asLong(443);
        if (!NameValidation.portNumber(port).isEmpty()) {
            String detail = "port is not valid: " + String.join(",", NameValidation.portNumber(port));
            faults.invalidShown(path + "port", Long.toString(port), detail);
        }
        String urlPath = service.path("path").asString("/");
        if (!urlPath.startsWith("/")) {
            faults.invalid(path + "path", urlPath, "must start with a '/'");
        }
    }

    private static void reviews(JsonNode versions, SchemaFieldErrors faults) {
        if (versions.isEmpty()) {
            faults.required(REVIEWS, "");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < versions.size(); i++) {
            String version = versions.get(i).asString("");
            String field = REVIEWS + "[" + i + "]";
            if (!seen.add(version)) {
                faults.invalid(field, version, "duplicate version");
            } else {
                NameValidation.dns1035Label(version)
                        .forEach(wrong -> faults.invalid(field, version, wrong));
            }
        }
        if (seen.stream().noneMatch(KNOWN::contains)) {
            faults.invalidShown(
                    REVIEWS,
                    ErrorValueFormatter.json(versions),
                    "must include at least one of " + String.join(", ", KNOWN));
        }
    }
}
