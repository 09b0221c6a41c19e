package dev.kaptan.network.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;

/**
 * The paths that a rule means. Ingresses and HTTPRoutes have the same two kinds of them.
 *
 * @param path as {@link #plain} has it, without the slashes at the end of a prefix
 */
public record PathRule(String path, boolean exact) {

    public PathRule {
        path = exact ? plain(path) : withoutSlashes(plain(path));
    }

    /**
     * A prefix ends where an element of the path does.
     *
     * @param requested as the client wrote it
     */
    public boolean matches(String requested) {
        String plain = plain(requested);
        return exact
                ? plain.equals(path)
                : plain.startsWith(path)
                        && (plain.length() == path.length() || plain.charAt(path.length()) == '/');
    }

    /** What follows the prefix in a path that it matches, as the client wrote it. */
    public String behind(String requested) {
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
     * The same for all ways to write a path that most servers take for the same: with several
     * slashes for one, and encoded. An encoded slash stays one, for it separates nothing.
     */
    private static String plain(String path) {
        if (!path.contains("//") && path.indexOf('%') < 0) {
            return path; // nearly all
        }
        String single = path.replaceAll("//+", "/");
        String kept = single.replace("+", "%2B").replaceAll("%2[fF]", "%252F");
        try {
            return URLDecoder.decode(kept, UTF_8);
        } catch (IllegalArgumentException _) {
            return single; // the server that gets it may say what is wrong
        }
    }

    private static String withoutSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }
}
