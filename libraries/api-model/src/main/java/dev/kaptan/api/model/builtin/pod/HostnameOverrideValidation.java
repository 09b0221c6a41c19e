package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates a Pod's {@code hostnameOverride} (KEP-4762). */
final class HostnameOverrideValidation {

    private static final int MAX_LENGTH = 64;

    private HostnameOverrideValidation() {}

    static void validate(JsonNode spec, String specPath, FieldErrors errors) {
        if (!spec.has("hostnameOverride")) {
            return;
        }
        String path = specPath + ".hostnameOverride";
        for (String conflicting : List.of("setHostnameAsFQDN", "hostNetwork")) {
            if (spec.path(conflicting).asBoolean(false)) {
                errors.forbidden(path, "may not be specified when " + conflicting + " is true");
            }
        }
        String hostname = Json.text(spec, "hostnameOverride");
        if (hostname.length() > MAX_LENGTH) {
            errors.tooLong(path, MAX_LENGTH);
        }
        errors.invalid(path, hostname, NameValidation.dnsSubdomain(hostname));
    }
}
