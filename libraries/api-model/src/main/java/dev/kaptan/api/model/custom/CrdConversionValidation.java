package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ReviewVersionsValidation;

import java.net.URI;

/** Validates a CRD's {@code spec.conversion}. */
final class CrdConversionValidation {

    private CrdConversionValidation() {}

    static void validate(Field conversion) {
        if (!conversion.isObject()) {
            return;
        }
        CrdGroupAndScopeValidation.requireOneOf(conversion.get("strategy"), "None", "Webhook");
        Field client =
                conversion
                        .get("webhook", "clientConfig")
                        .reportedAt(conversion.get("webhookClientConfig"));
        Field reviews =
                conversion
                        .get("webhook", "conversionReviewVersions")
                        .reportedAt(conversion.get("conversionReviewVersions"));
        if (!conversion.get("strategy").is("Webhook")) {
            String superfluous = "should not be set when strategy is not set to Webhook";
            client.forbidIfSet(superfluous);
            reviews.forbiddenIf(!reviews.isEmpty(), superfluous);
            return;
        }
        validateClientConfig(client);
        ReviewVersionsValidation.validate(reviews, "");
    }

    private static void validateClientConfig(Field client) {
        if (!client.isObject()) {
            client.required("required when strategy is set to Webhook");
        } else if (client.has("url") == client.has("service")) {
            client.required("exactly one of url or service is required");
        } else if (client.has("url")) {
            validateUrl(client.get("url"));
        } else {
            validateService(client.get("service"));
        }
    }

    private static void validateUrl(Field url) {
        URI uri;
        try {
            uri = URI.create(url.text());
        } catch (IllegalArgumentException e) {
            url.required("url must be a valid URL: " + e.getMessage());
            return;
        }
        if (!"https".equals(uri.getScheme())) {
            url.invalid(
                    String.valueOf(uri.getScheme()),
                    "'https' is the only allowed URL scheme; desired format:"
                            + " https://host[/path]");
        }
        if (uri.getHost() == null) {
            url.invalid("", "host must be specified; desired format: https://host[/path]");
        }
        if (uri.getUserInfo() != null) {
            url.invalid(uri.getUserInfo(), "user information is not permitted in the URL");
        }
        if (uri.getFragment() != null) {
            url.invalid(uri.getFragment(), "fragments are not permitted in the URL");
        }
        if (uri.getQuery() != null) {
            url.invalid(uri.getQuery(), "query parameters are not permitted in the URL");
        }
    }

    private static void validateService(Field service) {
        service.get("name").require("service name is required");
        service.get("namespace").require("service namespace is required");
        Field port = service.get("port").or(443);
        NameValidation.portNumber(port.number())
                .forEach(wrong -> port.invalid("port is not valid: " + wrong));
        Field path = service.get("path").or("/");
        path.invalidIf(!path.text().startsWith("/"), "must start with a '/'");
    }
}
