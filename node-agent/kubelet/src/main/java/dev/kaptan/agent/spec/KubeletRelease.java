package dev.kaptan.agent.spec;

import io.fabric8.kubernetes.api.model.Node;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/** The release of Kubernetes whose kubelet a node stands in for. */
public final class KubeletRelease {

    /** The minor version of the newest release that the agent implements. */
    public static final int LATEST_MINOR = 37;

    private static final Pattern MINOR = Pattern.compile("v1\\.(\\d{1,4})");

    private KubeletRelease() {}

    /** Returns the minor version in a Node's {@code kubeletVersion}; the latest if it has none. */
    public static int minorOf(@Nullable Node node) {
        var info = node == null || node.getStatus() == null ? null : node.getStatus().getNodeInfo();
        var version = MINOR.matcher(info == null ? "" : String.valueOf(info.getKubeletVersion()));
        return version.lookingAt() ? Integer.parseInt(version.group(1)) : LATEST_MINOR;
    }
}
