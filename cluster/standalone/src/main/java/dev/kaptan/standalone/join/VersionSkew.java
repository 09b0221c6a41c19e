package dev.kaptan.standalone.join;

import dev.kaptan.helpers.KaptanVersion;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The releases of Kaptan that may form one cluster (ADR 97).
 *
 * @param own the release that this host is about to run
 */
public record VersionSkew(KaptanVersion own) {

    private static final Pattern MAJOR_MINOR = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\..*");

    /**
     * Checks that a joining host has the release of the API server.
     *
     * @param gitVersion as in the server's {@code /version}
     * @throws JoinException if it has another
     */
    public void requireSameAs(String gitVersion) {
        var theirs = releaseOf(gitVersion);
        if (theirs == null) {
            throw new JoinException(
                    "the cluster runs Kubernetes %s, and only a Kaptan cluster can be joined"
                            .formatted(gitVersion));
        }
        if (!theirs.equals(own.text())) {
            throw new JoinException(
                    "the cluster runs Kaptan %1$s, and this host has Kaptan %2$s: install %1$s here, then join again"
                            .formatted(theirs, own.text()));
        }
    }

    /**
     * Returns why this host must not restart with its release, or null if it may. Ready nodes may
     * be one minor release apart, and a worker must not be newer than a control plane node.
     */
    public @Nullable String upgradeProblem(List<Node> nodes, boolean worker) {
        var ours = Minor.of(own.text());
        for (var node : nodes) {
            var release = Readiness.isNodeReady(node) ? releaseOf(node) : null;
            var theirs = Minor.of(release);
            if (ours == null || theirs == null || ours.equals(theirs)) {
                continue;
            }
            var found =
                    "node %s runs Kaptan %s, and this is %s: "
                            .formatted(node.getMetadata().getName(), release, own.text());
            if (!ours.follows(theirs) && !theirs.follows(ours)) {
                return found + "upgrade all nodes by one minor version at a time";
            }
            if (worker && ours.follows(theirs) && NodeRoles.isControlPlane(node)) {
                return found + "upgrade the control plane nodes first";
            }
        }
        return null;
    }

    private static @Nullable String releaseOf(Node node) {
        var info = node.getStatus().getNodeInfo();
        return info == null ? null : releaseOf(String.valueOf(info.getKubeletVersion()));
    }

    private static @Nullable String releaseOf(String gitVersion) {
        int separator = gitVersion.indexOf(KaptanVersion.SEPARATOR);
        return separator < 0
                ? null
                : gitVersion.substring(separator + KaptanVersion.SEPARATOR.length());
    }

    private record Minor(int major, int minor) {

        static @Nullable Minor of(@Nullable String release) {
            var parts = MAJOR_MINOR.matcher(String.valueOf(release));
            return parts.matches()
                    ? new Minor(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)))
                    : null;
        }

        boolean follows(Minor other) {
            return major == other.major
                    ? minor == other.minor + 1
                    : major == other.major + 1 && minor == 0;
        }
    }
}
