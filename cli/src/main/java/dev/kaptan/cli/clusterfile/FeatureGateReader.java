package dev.kaptan.cli.clusterfile;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.envtest.ApiSelectionFlags;

/** Accepts the feature gates of a file that change nothing in a release, and refuses the others. */
record FeatureGateReader(KubernetesRelease release) {
    /** It lets a kubelet run without root, which Kaptan's agent does in every release. */
    private static final String WITHOUT_ROOT = "KubeletInUserNamespace";

    void read(String gate, boolean on, FileField field) {
        if (on && gate.equals(WITHOUT_ROOT)) {
            return;
        }
        if (ApiSelectionFlags.knowsGate(gate)) {
            try {
                ApiSelectionFlags.requireDefault(release, gate, on);
            } catch (IllegalArgumentException e) {
                field.refuse("is not supported: " + e.getMessage());
            }
        } else if (on && !gate.equals("AllBeta")) {
            field.note("has no effect: Kubernetes %s has no gate %s".formatted(release, gate));
        } else {
            field.refuse(
                    "is not supported: kaptan up cannot turn %s %s"
                            .formatted(gate, on ? "on" : "off"));
        }
    }
}
