package dev.kaptan.network.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;

/**
 * An exact or prefix path match, shared by Ingresses and HTTPRoutes.
 *
 * @param path normalized by {@link #normalize}; a prefix has no trailing slashes
 */
public record PathRule(String path, boolean exact) {

    public PathRule {
        path = exact ? normalize(path) : stripTrailingSlashes(normalize(path));
    }

    /**
     * Returns whether the path matches. A prefix matches only whole segments.
     *
     * @param requested the raw request path
     */
    public boolean matches(String requested) {
        String plain = normalize(requested);
        return exact
                ? plain.equals(path)
                : plain.startsWith(path)
                        && (plain.length() == path.length() || plain.charAt(path.length()) == '/');
    }

    /** Returns the part of a matching raw path that follows the prefix. */
    public String remainder(String requested) {
        int at = 0;
        for (long left = path.chars().filter(each -> each == '/').count(); left > 0; left--) {
            while (requested.charAt(at) == '/') {
                at++;
            }
            int end = requested.indexOf('/', at);
            at = end < 0 ? requested.length() : end;
        }
        return requested.substring(at);
    }

    /**
     * Collapses repeated slashes and percent-decodes, as most servers do. An encoded slash stays
     * encoded because it is not a separator.
     */
    private static String normalize(String path) {
        if (!path.contains("//") && path.indexOf('%') < 0) {
            return path; // the common case
        }
        String single = path.replaceAll("//+", "/");
        String kept = single.replace("+", "%2B").replaceAll("%2[fF]", "%252F");
        try {
            return URLDecoder.decode(kept, UTF_8);
        } catch (IllegalArgumentException _) {
            return single; // leave it to the backend to reject
        }
    }

    private static String stripTrailingSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }
}
