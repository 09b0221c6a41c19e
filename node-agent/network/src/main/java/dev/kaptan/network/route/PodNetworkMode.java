package dev.kaptan.network.route;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.Locale;

/** How packets reach Pods on other machines. */
public enum PodNetworkMode {

    /** By a route, and by a tunnel where a router is between the machines. */
    AUTO,

    /** By a route alone: machines behind a router are not reached. */
    ROUTES,

    /** By a tunnel, also where a network between the machines drops packets that it finds odd. */
    VXLAN;

    /**
     * Of the namespace {@code kube-system}, which all machines of a cluster may read; without it
     * the mode is {@link #AUTO}.
     */
    public static final String ANNOTATION = "kaptan.dev/pod-network";

    /**
     * Reads {@code auto}, {@code routes} or {@code vxlan}.
     *
     * @throws IllegalArgumentException naming these words
     */
    public static PodNetworkMode parse(String word) {
        return Arrays.stream(values())
                .filter(mode -> mode.word().equals(word))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the Pod network is one of %s, not %s".formatted(words(), word)));
    }

    private static String words() {
        return Arrays.stream(values()).map(PodNetworkMode::word).collect(joining(", "));
    }

    /** As users write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
