package dev.kaptan.api.model.release;

import java.util.List;
import java.util.stream.Stream;

/** A minor release of Kubernetes whose API a cluster can serve. */
public enum KubernetesRelease {
    V1_34(34),
    V1_35(35),
    V1_36(36),
    V1_37(37);

    /** The release of a cluster that specifies none. */
    public static final KubernetesRelease DEFAULT = V1_37;

    private final int minor;

    KubernetesRelease(int minor) {
        this.minor = minor;
    }

    /**
     * Parses a version such as {@code 1.34}. A leading {@code v} and a patch number are ignored.
     *
     * @throws IllegalArgumentException if the release is not supported
     */
    public static KubernetesRelease parse(String version) {
        String name = version.replaceFirst("^v?(\\d+\\.\\d+)(\\.\\d+)?$", "$1");
        for (KubernetesRelease release : values()) {
            if (release.toString().equals(name)) {
                return release;
            }
        }
        throw new IllegalArgumentException(
                "the Kubernetes version must be one of %s, not '%s'"
                        .formatted(String.join(", ", versions()), version));
    }

    /** Returns the supported versions, oldest first. */
    public static List<String> versions() {
        return Stream.of(values()).map(KubernetesRelease::toString).toList();
    }

    public int minor() {
        return minor;
    }

    public boolean isAtLeast(KubernetesRelease other) {
        return minor >= other.minor;
    }

    /** Returns whether the feature is on in this release's default configuration. */
    public boolean enables(FeatureGate gate) {
        return gate.enabledSince != null && isAtLeast(gate.enabledSince);
    }

    /** Returns the version that the server reports, with the Kaptan release as build metadata. */
    public String gitVersion() {
        return "v" + this + ".0+kaptan.1";
    }

    /** Returns the version as users write it, such as {@code 1.34}. */
    @Override
    public String toString() {
        return "1." + minor;
    }
}
