package dev.kaptan.client.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;

/**
 * Validates and escapes names for use as URL path segments. The API server does not validate most
 * references between objects, so a name such as {@code web/log} could trick a privileged client
 * into calling a subresource. The rules are those of client-go's {@code IsValidPathSegmentName},
 * plus a length limit.
 */
public final class PathSegments {

    /** The maximum name length. Even fully escaped, such a name fits the server's header limit. */
    private static final int MAX_LENGTH = 1024;

    /**
     * The characters other than letters and digits that RFC 3986 section 3.3 allows in a segment,
     * except ";".
     */
    private static final String LITERAL = "-._~!$&'()*+,=:@";

    private PathSegments() {}

    /**
     * Escapes a name for use as one URL path segment.
     *
     * @throws InvalidNameException if the name is empty, ".", "..", too long, or contains "/" or
     *     "%"
     */
    public static String encode(String name) {
        String reason = violation(name);
        if (reason != null) {
            throw new InvalidNameException(name, reason);
        }
        return firstToEscape(name) < 0 ? name : URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    /**
     * Returns whether a name is a valid path segment without escaping, as every DNS subdomain is.
     */
    public static boolean isLiteral(String name) {
        return violation(name) == null && firstToEscape(name) < 0;
    }

    /** Rejects a name that is invalid or needs escaping, because fabric8 does not escape names. */
    static void requireLiteral(String name) {
        String reason = violation(name);
        if (reason != null) {
            throw new InvalidNameException(name, reason);
        }
        int at = firstToEscape(name);
        if (at >= 0) {
            throw new InvalidNameException(name, "may not contain '" + name.charAt(at) + "'");
        }
    }

    private static @Nullable String violation(String name) {
        if (name.isEmpty()) {
            return "may not be empty";
        }
        if (name.equals(".") || name.equals("..")) {
            return "may not be '" + name + "'";
        }
        if (name.length() > MAX_LENGTH) {
            return "may not be longer than " + MAX_LENGTH + " characters";
        }
        if (name.indexOf('/') >= 0) {
            return "may not contain '/'";
        }
        return name.indexOf('%') >= 0 ? "may not contain '%'" : null;
    }

    /**
     * Returns the index of the first character that needs escaping, or -1. The JDK's HTTP client
     * escapes non-ASCII letters itself.
     */
    private static int firstToEscape(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!Character.isLetterOrDigit(c) && LITERAL.indexOf(c) < 0) {
                return i;
            }
        }
        return -1;
    }
}
