package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import java.util.List;
import java.util.function.Function;

/** Names of signers: {@code example.com/name}, by upstream's {@code ValidateSignerName}. */
final class SignerNameValidation {

    /** A domain, a slash, a namespace, a dot and the name of a resource. */
    private static final int LONGEST = 253 + 1 + 63 + 1 + 253;

    private static final int LONGEST_DOMAIN = 253;

    private SignerNameValidation() {}

    static void check(String path, String name, FieldErrors errors) {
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
        if (parts[0].length() > LONGEST_DOMAIN) {
            errors.tooLong(path, LONGEST_DOMAIN);
        }
        labels(path, parts[0], NameValidation::dnsLabel, errors);
        if (!parts[0].contains(".")) {
            errors.invalid(
                    path,
                    parts[0],
                    "should be a domain with at least two segments separated by dots");
        }
        labels(path, parts[1], NameValidation::dnsSubdomain, errors);
        if (name.length() > LONGEST) {
            errors.tooLong(path, LONGEST);
        }
    }

    /** The first wrong label speaks for the others. */
    private static void labels(
            String path, String part, Function<String, List<String>> rule, FieldErrors errors) {
        for (String label : part.split("\\.", -1)) {
            List<String> objections = rule.apply(label);
            if (!objections.isEmpty()) {
                objections.forEach(objection ->
                        errors.invalid(
                                path,
                                part,
                                "validating label \"%s\": %s".formatted(label, objection)));
                return;
            }
        }
    }
}
