package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.util.List;

/** Validates a webhook's {@code clientConfig}: a URL or a Service reference. */
final class WebhookClientConfigValidation {

    private static final String FORMAT_HINT = "; desired format: https://host[/path]";
    private static final int HTTPS = 443;

    private WebhookClientConfigValidation() {}

    static void validate(JsonNode client, String path, FieldErrors errors) {
        JsonNode url = client.path("url");
        JsonNode service = client.path("service");
        if (url.isString() == service.isObject()) {
            errors.required(path, "exactly one of url or service is required");
        } else if (url.isString()) {
            validateUrl(url.asString(), path + ".url", errors);
        } else {
            validateService(service, path + ".service.", errors);
        }
    }

    private static void validateUrl(String text, String path, FieldErrors errors) {
        URI uri;
        try {
            uri = URI.create(text);
        } catch (IllegalArgumentException e) {
            errors.required(path, "url must be a valid URL: " + e.getMessage() + FORMAT_HINT);
            return;
        }
        if (!"https".equals(uri.getScheme())) {
            String scheme = uri.getScheme() == null ? "" : uri.getScheme();
            errors.invalid(path, scheme, "'https' is the only allowed URL scheme" + FORMAT_HINT);
        }
        if (uri.getAuthority() == null) {
            errors.invalid(path, "", "host must be specified" + FORMAT_HINT);
        }
        if (uri.getUserInfo() != null) {
            errors.invalid(path, uri.getUserInfo(), "user information is not permitted in the URL");
        }
        if (uri.getFragment() != null && !uri.getFragment().isEmpty()) {
            errors.invalid(path, uri.getFragment(), "fragments are not permitted in the URL");
        }
        if (uri.getQuery() != null && !uri.getQuery().isEmpty()) {
            errors.invalid(path, uri.getQuery(), "query parameters are not permitted in the URL");
        }
    }

    private static void validateService(JsonNode service, String path, FieldErrors errors) {
        if (Json.text(service, "name").isEmpty()) {
            errors.required(path + "name", "service name is required");
        }
        if (Json.text(service, "namespace").isEmpty()) {
            errors.required(path + "namespace", "service namespace is required");
        }
        long port = service.path("port").asLong(HTTPS);
        List<String> wrong = NameValidation.portNumber(port);
        if (!wrong.isEmpty()) {
            errors.invalid(path + "port", port, "port is not valid: " + String.join(",", wrong));
        }
        validateUrlPath(Json.text(service, "path"), path + "path", errors);
    }

    private static void validateUrlPath(String text, String path, FieldErrors errors) {
        if (text.isEmpty() || text.equals("/")) {
            return;
        }
        if (text.equals("//")) {
            errors.invalid(path, text, "segment[0] may not be empty");
            return;
        }
        if (!text.startsWith("/")) {
            errors.invalid(path, text, "must start with a '/'");
        }
        String[] segments = text.substring(1).replaceFirst("/$", "").split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String segment = "segment[" + i + "]";
            if (segments[i].isEmpty()) {
                errors.invalid(path, text, segment + " may not be empty");
                continue;
            }
            for (String errorMessage : NameValidation.dnsSubdomain(segments[i])) {
                errors.invalid(path, text, segment + ": " + errorMessage);
            }
        }
    }
}
