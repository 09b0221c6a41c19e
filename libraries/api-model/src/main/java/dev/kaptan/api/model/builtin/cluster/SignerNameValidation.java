package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.function.Function;

/**
 * Validates signer names such as {@code example.com/name}, like upstream's {@code
 * ValidateSignerName}.
 */
public final class SignerNameValidation {

    /** The maximum length of a signer name of the form {@code domain/namespace.name}. */
    private static final int MAX_LENGTH = 253 + 1 + 63 + 1 + 253;

    private static final int MAX_DOMAIN_LENGTH = 253;

    private SignerNameValidation() {}

    public static void validate(Field name) {
        if (name.isEmpty()) {
            name.required("");
            return;
        }
        String[] parts = name.text().split("/", -1);
        if (parts.length != 2) {
            name.invalid(
                    "must be a fully qualified domain and path of the form"
                            + " 'example.com/signer-name'");
            return;
        }
        if (parts[0].length() > MAX_DOMAIN_LENGTH) {
            name.tooLong(MAX_DOMAIN_LENGTH);
        }
        name.check(parts[0], domain -> labelErrors(domain, NameValidation::dnsLabel));
        if (!parts[0].contains(".")) {
            name.invalid(
                    parts[0], "should be a domain with at least two segments separated by dots");
        }
        name.check(parts[1], path -> labelErrors(path, NameValidation::dnsSubdomain));
        name.limitLength(MAX_LENGTH);
    }

    /** Validates each dot-separated label, reporting only the first invalid one. */
    private static List<String> labelErrors(String part, Function<String, List<String>> rule) {
        for (String label : part.split("\\.", -1)) {
            List<String> messages = rule.apply(label);
            if (!messages.isEmpty()) {
                return messages.stream()
                        .map(message -> "validating label \"%s\": %s".formatted(label, message))
                        .toList();
            }
        }
        return List.of();
    }
}
