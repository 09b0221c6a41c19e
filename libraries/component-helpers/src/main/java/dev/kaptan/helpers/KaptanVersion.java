package dev.kaptan.helpers;

import java.util.Objects;

/**
 * A release of Kaptan. API servers and nodes report it as the build metadata of their Kubernetes
 * version, as in {@code v1.37.0+kaptan.0.1.0}.
 *
 * @param text such as {@code 0.1.0}; {@code unpackaged} for classes that are not in a jar
 */
public record KaptanVersion(String text) {

    public static final KaptanVersion CURRENT =
            new KaptanVersion(
                    Objects.requireNonNullElse(
                            KaptanVersion.class.getPackage().getImplementationVersion(),
                            "unpackaged"));

    /** Separates the Kubernetes version from Kaptan's. */
    public static final String SEPARATOR = "+kaptan.";

    /** Returns the version that a component of this release reports for a Kubernetes release. */
    public String gitVersion(int kubernetesMinor) {
        return "v1." + kubernetesMinor + ".0" + SEPARATOR + text;
    }
}
