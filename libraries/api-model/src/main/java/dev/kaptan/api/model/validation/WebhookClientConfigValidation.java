package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.helpers.net.GoUrl;

/** Validates a webhook's {@code clientConfig}: a URL or a Service reference. */
public final class WebhookClientConfigValidation {

    private static final String FORMAT_HINT = "; desired format: https://host[/path]";
    private static final int HTTPS = 443;

    private WebhookClientConfigValidation() {}

    public static void validate(Field client) {
        if (client.has("url") == client.has("service")) {
            client.required("exactly one of url or service is required");
        } else if (client.has("url")) {
            validateUrl(client.get("url"));
        } else {
            validateService(client.get("service"));
        }
    }

    private static void validateUrl(Field url) {
        GoUrl parts;
        try {
            parts = GoUrl.parse(url.text());
        } catch (IllegalArgumentException e) {
            url.required("url must be a valid URL: " + e.getMessage() + FORMAT_HINT);
            return;
        }
        if (!parts.scheme().equals("https")) {
            url.invalid(parts.scheme(), "'https' is the only allowed URL scheme" + FORMAT_HINT);
        }
        if (parts.host().isEmpty()) {
            url.invalid("", "host must be specified" + FORMAT_HINT);
        }
        if (parts.userInfo() != null) {
            url.invalid(parts.userInfo(), "user information is not permitted in the URL");
        }
        if (!parts.fragment().isEmpty()) {
            url.invalid(parts.fragment(), "fragments are not permitted in the URL");
        }
        if (!parts.rawQuery().isEmpty()) {
            url.invalid(parts.rawQuery(), "query parameters are not permitted in the URL");
        }
    }

    private static void validateService(Field service) {
        // Upstream swaps the paths of these two errors.
        service.get("name").reportedAt(service.get("namespace")).require();
        service.get("namespace").reportedAt(service.get("name")).require();
        Field port = service.get("port").or(HTTPS);
        NameValidation.portNumber(port.number())
                .forEach(wrong -> port.invalid("port is not valid: " + wrong));
        validateUrlPath(service.get("path"));
    }

    private static void validateUrlPath(Field path) {
        String text = path.text();
        if (text.isEmpty() || text.equals("/")) {
            return;
        }
        if (text.equals("//")) {
            path.invalid("segment[0] may not be empty");
            return;
        }
        path.invalidIf(!text.startsWith("/"), "must start with a '/'");
        String[] segments = text.substring(1).replaceFirst("/$", "").split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String segment = "segment[" + i + "]";
            if (segments[i].isEmpty()) {
                path.invalid(segment + " may not be empty");
            } else {
                NameValidation.dnsSubdomain(segments[i])
                        .forEach(wrong -> path.invalid(segment + ": " + wrong));
            }
        }
    }
}
