package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginDriverException;

import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import io.fabric8.kubernetes.api.model.storage.TokenRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The settings of a driver's CSIDriver object. Upstream's defaults apply if the object does not
 * exist.
 *
 * @param spec the CSIDriver's spec, or null if there is no CSIDriver
 */
record CsiDriverPolicy(@Nullable CSIDriverSpec spec) {

    static CsiDriverPolicy of(@Nullable CSIDriver driver) {
        return new CsiDriverPolicy(driver == null ? null : driver.getSpec());
    }

    boolean requiresAttach(CsiVolume volume) {
        return !volume.inline()
                && (spec == null || !Boolean.FALSE.equals(spec.getAttachRequired()));
    }

    /** Returns whether the driver wants NodePublishVolume to be called again periodically. */
    boolean requiresRepublish() {
        return spec != null && Boolean.TRUE.equals(spec.getRequiresRepublish());
    }

    List<TokenRequest> tokens() {
        return spec == null || spec.getTokenRequests() == null
                ? List.of()
                : spec.getTokenRequests();
    }

    boolean tokensAreSecrets() {
        return spec != null && Boolean.TRUE.equals(spec.getServiceAccountTokenInSecrets());
    }

    /**
     * Checks that the driver supports the volume's lifecycle mode (Persistent or Ephemeral).
     *
     * @throws PluginDriverException with upstream's message if it does not
     */
    void requireMode(CsiVolume volume) throws PluginDriverException {
        var mode = volume.inline() ? "Ephemeral" : "Persistent";
        var modes = spec == null ? null : spec.getVolumeLifecycleModes();
        if (modes == null || modes.isEmpty()) {
            modes = List.of("Persistent");
        }
        if (!modes.contains(mode)) {
            throw PluginDriverException.of(
                    "volume mode \"%s\" not supported by driver %s (%s)"
                            .formatted(
                                    mode,
                                    volume.driver(),
                                    spec == null
                                            ? "no CSIDriver object"
                                            : "only supports " + modes));
        }
    }

    /** Returns the Pod information that is passed to the driver ({@code podInfoOnMount}). */
    Map<String, String> podInfo(CsiVolume volume) {
        if (spec == null || !Boolean.TRUE.equals(spec.getPodInfoOnMount())) {
            return Map.of();
        }
        var meta = volume.pod().getMetadata();
        var account = volume.pod().getSpec().getServiceAccountName();
        return Map.of(
                "csi.storage.k8s.io/pod.name",
                meta.getName(),
                "csi.storage.k8s.io/pod.namespace",
                meta.getNamespace(),
                "csi.storage.k8s.io/pod.uid",
                meta.getUid(),
                "csi.storage.k8s.io/serviceAccount.name",
                Objects.requireNonNullElse(account, ""),
                "csi.storage.k8s.io/ephemeral",
                String.valueOf(volume.inline()));
    }

    /** Returns whether the agent applies the Pod's {@code fsGroup} to the volume's files. */
    boolean appliesFsGroup(CsiVolume volume) {
        var policy = spec == null ? null : spec.getFsGroupPolicy();
        if (volume.readOnly() || "None".equals(policy)) {
            return false;
        }
        return "File".equals(policy)
                || !volume.fileSystem().isEmpty()
                        && (volume.inline()
                                || volume.accessModes().contains("ReadWriteOnce")
                                || volume.accessModes().contains("ReadWriteOncePod"));
    }
}
