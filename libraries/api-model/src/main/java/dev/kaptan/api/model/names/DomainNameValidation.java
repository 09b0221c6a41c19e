package dev.kaptan.api.model.names;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Validates names that are based on DNS names. Returns error messages in the same way as {@link
 * NameValidation}.
 */
public final class DomainNameValidation {

    private static final int MAX_LENGTH = 253;
    private static final String LABEL = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
    private static final Pattern SEARCH = Pattern.compile(LABEL + "(\\." + LABEL + ")*");
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+");

    private DomainNameValidation() {}

    /** Validates a DNS search domain (KEP-4427). */
    public static List<String> searchDomain(String domain) {
        String name = domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain;
        if (domain.equals(".")) {
            return List.of();
        }
        if (name.length() > MAX_LENGTH) {
            return List.of("must be no more than " + MAX_LENGTH + " characters");
        }
        return SEARCH.matcher(name).matches()
                ? List.of()
                : List.of(
                        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric"
                                + " characters, '_', '-' or '.', and must start and end with an"
                                + " alphanumeric character (e.g. 'example.com', regex used for"
                                + " validation is '"
                                + SEARCH
                                + "')");
    }

    /** Validates a domain-prefixed path such as {@code acme.io/foo}. */
    public static List<String> prefixedPath(String text) {
        int slash = text.indexOf('/');
        if (slash <= 0 || slash == text.length() - 1) {
            return List.of("must be a domain-prefixed path (such as \"acme.io/foo\")");
        }
        List<String> wrong = NameValidation.dnsSubdomain(text.substring(0, slash));
        return !wrong.isEmpty() || PATH.matcher(text.substring(slash + 1)).matches()
                ? wrong
                : List.of("Invalid path (regex used for validation is '" + PATH + "')");
    }

    /** Validates an Ingress TLS or rule host, which may be a wildcard. */
    public static List<String> host(String name) {
        return name.contains("*")
                ? NameValidation.wildcardSubdomain(name)
                : NameValidation.dnsSubdomain(name);
    }
}
