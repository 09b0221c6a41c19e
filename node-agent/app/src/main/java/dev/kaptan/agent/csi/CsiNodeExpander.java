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
 * The node's part of an expansion, after external-resizer has done its own: the driver grows the
 * file system, and the claim shows its new size.
 */
record CsiNodeExpander(
        KubeletDirectory kubelet,
        CsiDriversStore drivers,
        StorageApi api,
        CsiCredentialSource context,
        String node) {

    private static final String PENDING = "FileSystemResizePending";
    private static final String STORAGE = "storage";

    /** Conditions of a claim that is being expanded. */
    private static final Set<String> PASSING = Set.of(PENDING, "Resizing", "NodeResizeError");

    private static final Set<String> LEFT_TO_NODE =
            Set.of("NodeResizePending", "NodeResizeInProgress");

    /** Whether external-resizer has left the rest to the node. */
    static boolean awaitsNode(PersistentVolumeClaim claim) {
        var status = claim.getStatus();
        Map<String, String> stages =
                Objects.requireNonNullElse(status.getAllocatedResourceStatuses(), Map.of());
        return LEFT_TO_NODE.contains(stages.getOrDefault(STORAGE, ""))
                || status.getConditions().stream()
                        .anyMatch(each ->
                                PENDING.equals(each.getType()) && "True".equals(each.getStatus()));
    }

    void grow(CsiVolume volume, PersistentVolume persistent, PersistentVolumeClaim claim)
            throws IOException {
        var size = Objects.requireNonNull(persistent.getSpec().getCapacity().get(STORAGE));
        try {
            expand(volume, Quantity.getAmountInBytes(size).longValueExact());
        } catch (IOException refused) {
            api.tell(
                    claim,
                    true,
                    "FileSystemResizeFailed",
                    "MountVolume.NodeExpandVolume failed for volume \"%s\" : %s"
                            .formatted(volume.name(), refused.getMessage()));
            throw refused;
        }
        api.changeClaimStatus(claim, shown -> grown(shown, size));
        api.tell(
                claim,
                false,
                "FileSystemResizeSuccessful",
                "MountVolume.NodeExpandVolume succeeded for volume \"%s\" %s"
                        .formatted(volume.name(), node));
    }

    /** A driver without that capability has nothing left to do. */
    private void expand(CsiVolume volume, long bytes) throws IOException {
        var driver = drivers.require(volume.driver());
        var requests = new CsiRequestFactory(volume, driver.capabilities(), null, Map.of());
        if (requests.capabilities().contains(RPC.Type.EXPAND_VOLUME)) {
            var staged = kubelet.staged(volume.driver(), volume.handle()).path();
            var request =
                    requests.expand(
                            requests.stages() ? kubelet.asKnown(staged) : "",
                            kubelet.asKnown(
                                    kubelet.published(volume.podUid(), volume.name()).path()),
                            bytes,
                            context.secrets(volume.expandSecret(), "NodeExpandSecretRef"));
            var done = driver.call(stub -> stub.nodeExpandVolume(request));
        }
    }

    static PersistentVolumeClaim grown(PersistentVolumeClaim claim, Quantity size) {
        return new PersistentVolumeClaimBuilder(claim)
                .editStatus()
                .addToCapacity(STORAGE, size)
                .removeFromAllocatedResourceStatuses(STORAGE)
                .removeMatchingFromConditions(each -> PASSING.contains(each.getType()))
                .endStatus()
                .build();
    }
}
