package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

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

    public static void validate(String path, String name, FieldErrors errors) {
        if (name.isEmpty()) {
            errors.required(path);
            return;
        }
        String[] parts = name.split("/", -1);
        if (parts.length != 2) {
            errors.invalid(
                    path,
                    name,
                    "must be a fully qualified domain and path of the form"
                            + " 'example.com/signer-name'");
            return;
        }
        if (parts[0].length() > MAX_DOMAIN_LENGTH) {
            errors.tooLong(path, MAX_DOMAIN_LENGTH);
        }
        validateLabels(path, parts[0], NameValidation::dnsLabel, errors);
        if (!parts[0].contains(".")) {
            errors.invalid(
                    path,
                    parts[0],
                    "should be a domain with at least two segments separated by dots");
        }
        validateLabels(path, parts[1], NameValidation::dnsSubdomain, errors);
        if (name.length() > MAX_LENGTH) {
            errors.tooLong(path, MAX_LENGTH);
        }
    }

    /** Validates each dot-separated label, reporting only the first invalid one. */
    private static void validateLabels(
            String path, String part, Function<String, List<String>> rule, FieldErrors errors) {
        for (String label : part.split("\\.", -1)) {
            List<String> messages = rule.apply(label);
            if (!messages.isEmpty()) {
                messages.forEach(message ->
                        errors.invalid(
                                path,
                                part,
                                "validating label \"%s\": %s".formatted(label, message)));
                return;
            }
        }
    }
}
