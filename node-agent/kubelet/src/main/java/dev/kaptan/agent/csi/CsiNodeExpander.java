package dev.kaptan.agent.csi;

import dev.kaptan.csi.api.Csi.NodeServiceCapability.RPC;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Performs the node's part of a volume expansion after external-resizer has finished: calls the
 * driver to expand the file system and updates the claim's capacity.
 */
record CsiNodeExpander(
        KubeletDirectory kubelet,
        CsiDriversStore drivers,
        StorageApi api,
        CsiCredentialSource context,
        String node) {

    private static final String PENDING = "FileSystemResizePending";
    private static final String STORAGE = "storage";

    /** The condition types of a PersistentVolumeClaim that is being expanded. */
    private static final Set<String> RESIZE_CONDITIONS =
            Set.of(PENDING, "Resizing", "NodeResizeError");

    private static final Set<String> NODE_RESIZE_STATUSES =
            Set.of("NodeResizePending", "NodeResizeInProgress");

    /** Returns whether external-resizer has finished and node expansion is pending. */
    static boolean needsNodeExpansion(PersistentVolumeClaim claim) {
        var status = claim.getStatus();
        Map<String, String> stages =
                Objects.requireNonNullElse(status.getAllocatedResourceStatuses(), Map.of());
        return NODE_RESIZE_STATUSES.contains(stages.getOrDefault(STORAGE, ""))
                || status.getConditions().stream()
                        .anyMatch(each ->
                                PENDING.equals(each.getType()) && "True".equals(each.getStatus()));
    }

    void expandAndReport(CsiVolume volume, PersistentVolume persistent, PersistentVolumeClaim claim)
            throws IOException {
        var size = Objects.requireNonNull(persistent.getSpec().getCapacity().get(STORAGE));
        try {
            expand(volume, Quantity.getAmountInBytes(size).longValueExact());
        } catch (IOException rejected) {
            api.recordEvent(
                    claim,
                    true,
                    "FileSystemResizeFailed",
                    "MountVolume.NodeExpandVolume failed for volume \"%s\" : %s"
                            .formatted(volume.name(), rejected.getMessage()));
            throw rejected;
        }
        api.updateClaimStatus(claim, shown -> withExpandedCapacity(shown, size));
        api.recordEvent(
                claim,
                false,
                "FileSystemResizeSuccessful",
                "MountVolume.NodeExpandVolume succeeded for volume \"%s\" %s"
                        .formatted(volume.name(), node));
    }

    /** Calls NodeExpandVolume, unless the driver lacks the EXPAND_VOLUME capability. */
    private void expand(CsiVolume volume, long bytes) throws IOException {
        var driver = drivers.require(volume.driver());
        var requests = new CsiRequestFactory(volume, driver.capabilities(), null, Map.of());
        if (requests.capabilities().contains(RPC.Type.EXPAND_VOLUME)) {
            var staged = kubelet.staged(volume.driver(), volume.handle()).path();
            var request =
                    requests.expand(
                            requests.requiresStaging() ? kubelet.toDriverPath(staged) : "",
                            kubelet.toDriverPath(
                                    kubelet.published(volume.podUid(), volume.name()).path()),
                            bytes,
                            context.secrets(volume.expandSecret(), "NodeExpandSecretRef"));
            var done = driver.call(stub -> stub.nodeExpandVolume(request));
        }
    }

    static PersistentVolumeClaim withExpandedCapacity(PersistentVolumeClaim claim, Quantity size) {
        return new PersistentVolumeClaimBuilder(claim)
                .editStatus()
                .addToCapacity(STORAGE, size)
                .removeFromAllocatedResourceStatuses(STORAGE)
                .removeMatchingFromConditions(each -> RESIZE_CONDITIONS.contains(each.getType()))
                .endStatus()
                .build();
    }
}
