package dev.kaptan.agent.csi;

import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsRequest;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsResponse;
import dev.kaptan.csi.api.Csi.NodeServiceCapability.RPC;
import dev.kaptan.csi.api.Csi.VolumeUsage;
import dev.kaptan.csi.api.Csi.VolumeUsage.Unit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Reads volume usage from CSI drivers with NodeGetVolumeStats. */
final class CsiVolumeStatsReader {

    private CsiVolumeStatsReader() {}

    /** Returns the volume's usage, or null if the driver does not provide volume stats. */
    static @Nullable VolumeStats of(
            RegisteredCsiDriver driver,
            KubeletDirectory kubelet,
            CsiVolumeDirectory volumeDirectory,
            CsiVolumeData volumeData)
            throws IOException {
        var capabilities = driver.capabilities();
        if (!capabilities.contains(RPC.Type.GET_VOLUME_STATS)) {
            return null;
        }
        var request =
                NodeGetVolumeStatsRequest.newBuilder()
                        .setVolumeId(volumeData.handle())
                        .setVolumePath(kubelet.toDriverPath(volumeDirectory.path()));
        if (capabilities.contains(RPC.Type.STAGE_UNSTAGE_VOLUME)) {
            var staged = kubelet.staged(volumeData.driver(), volumeData.handle()).path();
            request.setStagingTargetPath(kubelet.toDriverPath(staged));
        }
        return stats(driver.call(stub -> stub.nodeGetVolumeStats(request.build())));
    }

    /** Converts the driver's response. Returns null if it contains no usage. */
    private static @Nullable VolumeStats stats(NodeGetVolumeStatsResponse response) {
        var bytes = usage(response, Unit.BYTES);
        var inodes = usage(response, Unit.INODES);
        return bytes == null && inodes == null
                ? null
                : new VolumeStats(
                        bytes == null ? null : bytes.getAvailable(),
                        bytes == null ? null : bytes.getTotal(),
                        bytes == null ? null : bytes.getUsed(),
                        inodes == null ? null : inodes.getAvailable(),
                        inodes == null ? null : inodes.getTotal(),
                        inodes == null ? null : inodes.getUsed());
    }

    private static @Nullable VolumeUsage usage(NodeGetVolumeStatsResponse response, Unit unit) {
        return response.getUsageList().stream()
                .filter(usage -> usage.getUnit() == unit)
                .findFirst()
                .orElse(null);
    }
}
