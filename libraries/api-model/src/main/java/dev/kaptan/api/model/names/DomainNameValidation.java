package dev.kaptan.api.model.names;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Rules of names that are built on DNS names, as {@link NameValidation} answers them.
 */
public final class DomainNameValidation {

    private static final int LONGEST = 253;
    private static final String LABEL = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
    private static final Pattern SEARCH = Pattern.compile(LABEL + "(\\." + LABEL + ")*");
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+");

    private DomainNameValidation() {}

    /** Domains in which a resolver searches for short names (KEP-4427). */
    public static List<String> searched(String domain) {
        String name = domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain;
        if (domain.equals(".")) {
            return List.of();
        }
        if (name.length() > LONGEST) {
            return List.of("must be no more than " + LONGEST + " characters");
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

    /** Names of implementations, such as {@code acme.io/foo}. */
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

    /** Hosts that a certificate or a rule is for, each a name or a wildcard. */
    public static List<String> host(String name) {
        return name.contains("*")
                ? NameValidation.wildcardSubdomain(name)
                : NameValidation.dnsSubdomain(name);
    }
}
