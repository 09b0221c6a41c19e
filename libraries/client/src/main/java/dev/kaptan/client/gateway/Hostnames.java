package dev.kaptan.client.gateway;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Host names of listeners and routes. A name that begins with {@code *.} stands for all hosts in
 * the domain behind it, at any depth.
 */
public final class Hostnames {

    /** Stands for every host. */
    public static final String ANY = "";

    /** Of a name of DNS (RFC 1035). */
    private static final int LONGEST = 253;

    private Hostnames() {}

    /**
     * The names by which a host may be meant, the most specific first.
     *
     * @param host in lower case
     */
    public static List<String> namesOf(String host) {
        if (host.length() > LONGEST) {
            return List.of(ANY); // whoever sends thousands of dots gets no list of their domains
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
     * The hosts that a listener and a route have in common; none if the list is empty.
     *
     * @param listener null for every host
     * @param route empty for every host
     */
    static List<String> common(@Nullable String listener, List<String> route) {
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

    /** Whether there is a host that both names mean. */
    static boolean overlap(String one, String other) {
        return covers(one, other) || covers(other, one);
    }

    private static boolean covers(String name, String other) {
        return name.equals(ANY)
                || name.equals(other)
                || (name.startsWith("*.") && other.endsWith(name.substring(1)));
    }
}
