package dev.kaptan.routing.gateway;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Matches the hostnames of listeners and routes. A name that starts with {@code *.} matches all
 * subdomains, at any depth.
 */
public final class HostnameMatcher {

    /** The pattern that matches every hostname. */
    public static final String ANY = "";

    /** The maximum length of a DNS name (RFC 1035). */
    private static final int MAX_LENGTH = 253;

    private HostnameMatcher() {}

    /**
     * Returns the exact and wildcard patterns that match a host, most specific first.
     *
     * @param host the hostname, in lower case
     */
    public static List<String> patternsMatching(String host) {
        if (host.length() > MAX_LENGTH) {
            // Skips overlong hosts, which could produce thousands of wildcard names.
            return List.of(ANY);
        }
        var names = new ArrayList<String>();
        names.add(host);
        for (int dot = host.indexOf('.'); dot > 0; dot = host.indexOf('.', dot + 1)) {
            names.add("*" + host.substring(dot));
        }
        names.add(ANY);
        return names;
    }

    /**
     * Returns the intersection of a listener's hostname and a route's hostnames.
     *
     * @param listener the listener's hostname; null for all hosts
     * @param route the route's hostnames; empty for all hosts
     */
    static List<String> intersect(@Nullable String listener, List<String> route) {
        var all = listener == null || listener.isEmpty() ? ANY : listener;
        if (route.isEmpty()) {
            return List.of(all);
        }
        return route.stream()
                .filter(each -> covers(all, each) || covers(each, all))
                .map(each -> covers(all, each) ? each : all)
                .distinct()
                .toList();
    }

    /** Returns whether at least one host matches both hostname patterns. */
    static boolean overlap(String one, String other) {
        return covers(one, other) || covers(other, one);
    }

    private static boolean covers(String name, String other) {
        return name.equals(ANY)
                || name.equals(other)
                || (name.startsWith("*.") && other.endsWith(name.substring(1)));
    }
}
