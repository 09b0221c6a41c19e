package dev.kaptan.network.route;

import static java.util.stream.Collectors.joining;

import dev.kaptan.helpers.UserException;

import java.util.Arrays;
import java.util.Locale;

/** How packets reach Pods on other hosts. */
public enum PodNetworkMode {

    /** Direct routes, with a tunnel where a router is between the hosts. */
    AUTO,

    /** Direct routes only. Hosts behind a router are unreachable. */
    ROUTES,

    /**
     * Always uses a tunnel. This also works on networks that drop packets with Pod IP addresses.
     */
    VXLAN;

    /** Linux's default VXLAN port, which flannel also uses. */
    public static final int VXLAN_PORT = 8472;

    /**
     * The annotation that selects the mode; the default is {@link #AUTO}. It is set on the {@code
     * kube-system} namespace, which every host may read.
     */
    public static final String ANNOTATION = "kaptan.dev/pod-network";

    /**
     * Parses {@code auto}, {@code routes} or {@code vxlan}.
     *
     * @throws UserException for any other value
     */
    public static PodNetworkMode parse(String word) {
        return Arrays.stream(values())
                .filter(mode -> mode.value().equals(word))
                .findFirst()
                .orElseThrow(() ->
                        new UserException(
                                "the Pod network must be one of %s, not %s"
                                        .formatted(validValues(), word)));
    }

    private static String validValues() {
        return Arrays.stream(values()).map(PodNetworkMode::value).collect(joining(", "));
    }

    /** Returns the mode's lowercase name, as used in the annotation. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }
}
