package dev.kaptan.api.model.names;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Validates names, keys and values. Each method returns the error messages of upstream's <a
 * href="https://pkg.go.dev/k8s.io/apimachinery/pkg/util/validation">validation</a> package, or an
 * empty list if the value is valid.
 */
public final class NameValidation {

    private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String SUBDOMAIN = LABEL + "(\\." + LABEL + ")*";
    private static final String LABEL_1035 = "[a-z]([-a-z0-9]*[a-z0-9])?";
    private static final String QUALIFIED = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
    private static final String VALUE = "(" + QUALIFIED + ")?";
    private static final String CONFIG_KEY = "[-._a-zA-Z0-9]+";
    private static final String PORT_LETTERS = "[-a-z0-9]+";
    private static final String RELAXED_ENV = "[ -<>-~]+";

    /** The unit in upstream's message "must be no more than N characters". */
    private static final String CHARACTERS = "characters";

    private static final String BYTES = "bytes";

    private static final NameFormat DNS_LABEL =
            new NameFormat(
                    63,
                    CHARACTERS,
                    LABEL,
                    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters"
                            + " or '-', and must start and end with an alphanumeric character",
                    "my-name",
                    "123-abc");
    private static final NameFormat DNS_SUBDOMAIN =
            new NameFormat(
                    253,
                    CHARACTERS,
                    SUBDOMAIN,
                    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric"
                            + " characters, '-' or '.', and must start and end with an alphanumeric"
                            + " character",
                    "example.com");
    private static final NameFormat DNS_1035 =
            new NameFormat(
                    63,
                    CHARACTERS,
                    LABEL_1035,
                    "a DNS-1035 label must consist of lower case alphanumeric characters or '-',"
                            + " start with an alphabetic character, and end with an alphanumeric"
                            + " character",
                    "my-name",
                    "abc-123");
    private static final NameFormat LABEL_VALUE =
            new NameFormat(
                    63,
                    BYTES,
                    VALUE,
                    "a valid label must be an empty string or consist of alphanumeric characters,"
                        + " '-', '_' or '.', and must start and end with an alphanumeric character",
                    "MyValue",
                    "my_value",
                    "12345");
    private static final NameFormat NAME_PART =
            new NameFormat(
                    63,
                    BYTES,
                    QUALIFIED,
                    "name part must consist of alphanumeric characters, '-', '_' or '.', and must"
                            + " start and end with an alphanumeric character",
                    "MyName",
                    "my.name",
                    "123-abc");
    private static final NameFormat KEY =
            new NameFormat(
                    253,
                    CHARACTERS,
                    CONFIG_KEY,
                    "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
                    "key.name",
                    "KEY_NAME",
                    "key-name");

    private static final NameFormat WILDCARD =
            new NameFormat(
                    253,
                    CHARACTERS,
                    "\\*\\." + SUBDOMAIN,
                    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS"
                        + " subdomain, which must consist of lower case alphanumeric characters,"
                        + " '-' or '.' and end with an alphanumeric character",
                    "*.example.com");
    private static final NameFormat HEADER =
            new NameFormat(
                    Integer.MAX_VALUE,
                    CHARACTERS,
                    "[-A-Za-z0-9]+",
                    "a valid HTTP header must consist of alphanumeric characters or '-'",
                    "X-Header-Name");

    private NameValidation() {}

    /** Returns the errors of a kind's name: a DNS-1035 label in mixed case. */
    public static List<String> kind(String name) {
        List<String> wrong = dns1035Label(name.toLowerCase(Locale.ROOT));
        return wrong.isEmpty()
                ? wrong
                : List.of(
                        "may have mixed case, but should otherwise match: "
                                + String.join(",", wrong));
    }

    private record NameFormat(int maxLength, String unit, Pattern pattern, String text) {
        NameFormat(int maxLength, String unit, String pattern, String text, String... examples) {
            this(maxLength, unit, Pattern.compile(pattern), text + explained(pattern, examples));
        }

        private static String explained(String pattern, String... examples) {
            return " (e.g. "
                    + String.join(
                            " or ",
                            List.of(examples).stream().map(each -> "'" + each + "', ").toList())
                    + "regex used for validation is '"
                    + pattern
                    + "')";
        }

        List<String> check(String value) {
            var wrong = new ArrayList<String>();
            if (value.length() > maxLength) {
                wrong.add("must be no more than " + maxLength + " " + unit);
            }
            if (!pattern.matcher(value).matches()) {
                wrong.add(text);
            }
            return wrong;
        }
    }

    public static List<String> dnsLabel(String value) {
        List<String> wrong = DNS_LABEL.check(value);
        boolean dotted = value.contains(".") && DNS_SUBDOMAIN.pattern().matcher(value).matches();
        return dotted
                ? wrong.stream()
                        .map(text -> text.equals(DNS_LABEL.text()) ? "must not contain dots" : text)
                        .toList()
                : wrong;
    }

    public static List<String> dnsSubdomain(String value) {
        return DNS_SUBDOMAIN.check(value);
    }

    /** Validates a wildcard Ingress host such as {@code *.example.com}. */
    public static List<String> wildcardSubdomain(String value) {
        return WILDCARD.check(value);
    }

    public static List<String> httpHeader(String value) {
        return HEADER.check(value);
    }

    /** Validates a DNS-1035 label, as used for Service names, CRD names and API versions. */
    public static List<String> dns1035Label(String value) {
        return DNS_1035.check(value);
    }

    public static List<String> labelValue(String value) {
        return LABEL_VALUE.check(value);
    }

    /** Validates a label or annotation key: a name with an optional DNS prefix and slash. */
    public static List<String> qualifiedName(String value) {
        String[] parts = value.split("/", -1);
        if (parts.length > 2) {
            return List.of(
                    "a valid label key must consist of alphanumeric characters, '-', '_' or '.',"
                        + " and must start and end with an alphanumeric character (e.g. 'MyName', "
                        + " or 'my.name',  or '123-abc', regex used for validation is '"
                            + QUALIFIED
                            + "') with an optional DNS subdomain prefix and '/' (e.g."
                            + " 'example.com/MyName')");
        }
        var wrong = new ArrayList<String>();
        if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                wrong.add("prefix part must be non-empty");
            } else {
                dnsSubdomain(parts[0]).stream()
                        .map(text -> text.replace(" 253 " + CHARACTERS, " 253 " + BYTES))
                        .forEach(text -> wrong.add("prefix part " + text));
            }
        }
        namePart(parts[parts.length - 1], wrong);
        return wrong;
    }

    private static void namePart(String name, List<String> wrong) {
        if (name.isEmpty()) {
            wrong.add("name part must be non-empty");
        }
        for (String text : NAME_PART.check(name)) {
            wrong.add(text.equals(NAME_PART.text()) ? text : "name part " + text);
        }
    }

    /** Validates a ConfigMap or Secret key. */
    public static List<String> configKey(String value) {
        var wrong = new ArrayList<>(KEY.check(value));
        if (value.equals(".")) {
            wrong.add("must not be '.'");
        } else if (value.equals("..")) {
            wrong.add("must not be '..'");
        } else if (value.startsWith("..")) {
            wrong.add("must not start with '..'");
        }
        return wrong;
    }

    /** Validates an environment variable name: printable ASCII without {@code =}. */
    public static List<String> environmentVariable(String value) {
        if (value.isEmpty()) {
            return List.of("environment variable name must be non-empty");
        }
        return Pattern.matches(RELAXED_ENV, value)
                ? List.of()
                : List.of(
                        "a valid environment variable name must consist only of printable ASCII"
                                + " characters other than '='");
    }

    /** Validates a port name that probes and Services can refer to. */
    public static List<String> portName(String value) {
        var wrong = new ArrayList<String>();
        if (value.length() > 15) {
            wrong.add("must be no more than 15 characters");
        }
        if (!Pattern.matches(PORT_LETTERS, value)) {
            wrong.add("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
        }
        if (value.chars().noneMatch(c -> c >= 'a' && c <= 'z')) {
            wrong.add("must contain at least one letter (a-z)");
        }
        if (value.contains("--")) {
            wrong.add("must not contain consecutive hyphens");
        }
        if (value.startsWith("-") || value.endsWith("-")) {
            wrong.add("must not begin or end with a hyphen");
        }
        return wrong;
    }

    public static List<String> portNumber(long port) {
        return port >= 1 && port <= 65535
                ? List.of()
                : List.of("must be between 1 and 65535, inclusive");
    }

    /**
     * Validates a name that must be usable as a URL path segment, such as that of an RBAC object.
     */
    public static List<String> pathSegment(String value) {
        if (value.equals(".") || value.equals("..")) {
            return List.of("may not be '" + value + "'");
        }
        var wrong = new ArrayList<String>();
        for (String illegal : List.of("/", "%")) {
            if (value.contains(illegal)) {
                wrong.add("may not contain '" + illegal + "'");
            }
        }
        return wrong;
    }
}
