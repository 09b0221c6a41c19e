package dev.kaptan.api.model.release;

import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.helpers.UserException;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A minor release of Kubernetes whose API a cluster can serve.
 *
 * @param switchedGates the feature gates whose state is the opposite of the release's default
 */
public record KubernetesRelease(int minor, Set<FeatureGate> switchedGates) {

    public static final KubernetesRelease V1_34 = new KubernetesRelease(34, Set.of());
    public static final KubernetesRelease V1_35 = new KubernetesRelease(35, Set.of());
    public static final KubernetesRelease V1_36 = new KubernetesRelease(36, Set.of());
    public static final KubernetesRelease V1_37 = new KubernetesRelease(37, Set.of());

    /** The release of a cluster that specifies none. */
    public static final KubernetesRelease DEFAULT = V1_37;

    /** The supported releases with their default feature gates, oldest first. */
    public static final List<KubernetesRelease> ALL = List.of(V1_34, V1_35, V1_36, V1_37);

    public KubernetesRelease {
        switchedGates = Set.copyOf(switchedGates);
    }

    /**
     * Parses a version such as {@code 1.34}. A leading {@code v} and a patch number are ignored.
     *
     * @throws UserException if the release is not supported
     */
    public static KubernetesRelease parse(String version) {
        String name = version.replaceFirst("^v?(\\d+\\.\\d+)(\\.\\d+)?$", "$1");
        for (KubernetesRelease release : ALL) {
            if (release.toString().equals(name)) {
                return release;
            }
        }
        throw new UserException(
                "the Kubernetes version must be one of %s, not '%s'"
                        .formatted(String.join(", ", versions()), version));
    }

    /** Returns the supported versions, oldest first. */
    public static List<String> versions() {
        return ALL.stream().map(KubernetesRelease::toString).toList();
    }

    public boolean isAtLeast(KubernetesRelease other) {
        return minor >= other.minor;
    }

    /** Returns whether the feature is on. */
    public boolean enables(FeatureGate gate) {
        boolean byDefault = gate.enabledSince != null && isAtLeast(gate.enabledSince);
        return byDefault != switchedGates.contains(gate);
    }

    /**
     * Returns this release with a feature gate on or off.
     *
     * @throws UserException to enable a gate that no supported release enables, because such a
     *     feature is not implemented
     */
    public KubernetesRelease with(FeatureGate gate, boolean enabled) {
        if (enables(gate) == enabled) {
            return this;
        }
        if (gate.enabledSince == null) {
            throw new UserException("Kaptan does not implement this alpha feature");
        }
        var switched = new HashSet<>(switchedGates);
        if (!switched.remove(gate)) {
            switched.add(gate);
        }
        return new KubernetesRelease(minor, switched);
    }

    /** Returns the version that the server reports, with the Kaptan release as build metadata. */
    public String gitVersion() {
        return KaptanVersion.CURRENT.gitVersion(minor);
    }

    /** Returns the version as users write it, such as {@code 1.34}. */
    @Override
    public String toString() {
        return "1." + minor;
    }
}
