package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates a Pod's {@code hostnameOverride} (KEP-4762). */
final class HostnameOverrideValidation {

    private static final int MAX_LENGTH = 64;

    private HostnameOverrideValidation() {}

    static void validate(Field spec) {
        Field hostname = spec.get("hostnameOverride");
        if (!hostname.isSet()) {
            return;
        }
        for (String conflicting : List.of("setHostnameAsFQDN", "hostNetwork")) {
            hostname.forbiddenIf(
                    spec.get(conflicting).flag(),
                    "may not be specified when " + conflicting + " is true");
        }
        hostname.limitLength(MAX_LENGTH);
        hostname.check(NameValidation::dnsSubdomain);
    }
}
