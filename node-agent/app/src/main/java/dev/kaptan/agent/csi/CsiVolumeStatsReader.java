package dev.kaptan.agent.csi;

import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsRequest;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsResponse;
import dev.kaptan.csi.api.Csi.NodeServiceCapability.RPC;
import dev.kaptan.csi.api.Csi.VolumeUsage;
import dev.kaptan.csi.api.Csi.VolumeUsage.Unit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Asks drivers how full their volumes are. */
final class CsiVolumeStatsReader {

    private CsiVolumeStatsReader() {}

    /** Null where the driver cannot say. */
    static @Nullable VolumeStats of(
            RegisteredCsiDriver driver, KubeletDirectory kubelet, CsiVolumeDirectory place, CsiVolumeData note)
            throws IOException {
        var capabilities = driver.capabilities();
        if (!capabilities.contains(RPC.Type.GET_VOLUME_STATS)) {
            return null;
        }
        var request =
                NodeGetVolumeStatsRequest.newBuilder()
                        .setVolumeId(note.handle())
                        .setVolumePath(kubelet.asKnown(place.path()));
        if (capabilities.contains(RPC.Type.STAGE_UNSTAGE_VOLUME)) {
            var staged = kubelet.staged(note.driver(), note.handle()).path();
            request.setStagingTargetPath(kubelet.asKnown(staged));
        }
        return stats(driver.call(stub -> stub.nodeGetVolumeStats(request.build())));
    }

    /** Null where the driver says nothing at all. */
    private static @Nullable VolumeStats stats(NodeGetVolumeStatsResponse answer) {
        var bytes = usage(answer, Unit.BYTES);
        var inodes = usage(answer, Unit.INODES);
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

    private static @Nullable VolumeUsage usage(NodeGetVolumeStatsResponse answer, Unit unit) {
        return answer.getUsageList().stream()
                .filter(usage -> usage.getUnit() == unit)
                .findFirst()
                .orElse(null);
    }
}
