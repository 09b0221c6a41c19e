package dev.kaptan.agent.csi;

import dev.kaptan.csi.api.Csi.CapacityRange;
import dev.kaptan.csi.api.Csi.NodeExpandVolumeRequest;
import dev.kaptan.csi.api.Csi.NodePublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeServiceCapability.RPC;
import dev.kaptan.csi.api.Csi.NodeStageVolumeRequest;
import dev.kaptan.csi.api.Csi.VolumeCapability;
import dev.kaptan.csi.api.Csi.VolumeCapability.AccessMode;
import dev.kaptan.csi.api.Csi.VolumeCapability.BlockVolume;
import dev.kaptan.csi.api.Csi.VolumeCapability.MountVolume;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;

/**
 * Builds the CSI requests for a volume. Has no side effects.
 *
 * @param capabilities the driver's capabilities
 * @param group the Pod's {@code fsGroup}, or null
 * @param attachment the publish context from the attacher
 */
record CsiRequestFactory(
        CsiVolume volume,
        Set<RPC.Type> capabilities,
        @Nullable Integer group,
        Map<String, String> attachment) {

    boolean requiresStaging() {
        return !volume.inline() && capabilities.contains(RPC.Type.STAGE_UNSTAGE_VOLUME);
    }

    /** Returns whether the driver applies the {@code fsGroup} itself. */
    boolean driverSetsGroup() {
        return capabilities.contains(RPC.Type.VOLUME_MOUNT_GROUP);
    }

    NodeStageVolumeRequest stage(String path, Map<String, String> secrets) {
        return NodeStageVolumeRequest.newBuilder()
                .setVolumeId(volume.handle())
                .putAllPublishContext(attachment)
                .setStagingTargetPath(path)
                .setVolumeCapability(capability())
                .putAllSecrets(secrets)
                .putAllVolumeContext(volume.attributes())
                .build();
    }

    /**
     * Builds the NodePublishVolume request.
     *
     * @param staged the staging path, or "" if the volume is not staged
     * @param context the Pod information for the driver
     */
    NodePublishVolumeRequest publish(
            String staged, String path, Map<String, String> context, Map<String, String> secrets) {
        return NodePublishVolumeRequest.newBuilder()
                .setVolumeId(volume.handle())
                .putAllPublishContext(attachment)
                .setStagingTargetPath(staged)
                .setTargetPath(path)
                .setVolumeCapability(capability())
                .setReadonly(volume.readOnly())
                .putAllSecrets(secrets)
                .putAllVolumeContext(volume.attributes())
                .putAllVolumeContext(context)
                .build();
    }

    NodeExpandVolumeRequest expand(
            String staged, String path, long bytes, Map<String, String> secrets) {
        return NodeExpandVolumeRequest.newBuilder()
                .setVolumeId(volume.handle())
                .setVolumePath(path)
                .setStagingTargetPath(staged)
                .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(bytes))
                .setVolumeCapability(capability())
                .putAllSecrets(secrets)
                .build();
    }

    private VolumeCapability capability() {
        var mode = AccessMode.newBuilder().setMode(mode());
        return volume.block()
                ? VolumeCapability.newBuilder()
                        .setBlock(BlockVolume.getDefaultInstance())
                        .setAccessMode(mode)
                        .build()
                : VolumeCapability.newBuilder().setMount(mount()).setAccessMode(mode).build();
    }

    private MountVolume mount() {
        var mount =
                MountVolume.newBuilder()
                        .setFsType(volume.fileSystem())
                        .addAllMountFlags(volume.mountOptions());
        if (group != null && driverSetsGroup()) {
            mount.setVolumeMountGroup(group.toString());
        }
        return mount.build();
    }

    /** Returns the CSI access mode. Like upstream, uses only the volume's first access mode. */
    private AccessMode.Mode mode() {
        boolean supportsMultiWriter = capabilities.contains(RPC.Type.SINGLE_NODE_MULTI_WRITER);
        var mode =
                volume.accessModes().isEmpty() ? "ReadWriteOnce" : volume.accessModes().getFirst();
        return switch (mode) {
            case "ReadOnlyMany" -> AccessMode.Mode.MULTI_NODE_READER_ONLY;
            case "ReadWriteMany" -> AccessMode.Mode.MULTI_NODE_MULTI_WRITER;
            case "ReadWriteOncePod" ->
                    supportsMultiWriter
                            ? AccessMode.Mode.SINGLE_NODE_SINGLE_WRITER
                            : AccessMode.Mode.SINGLE_NODE_WRITER;
            default ->
                    supportsMultiWriter
                            ? AccessMode.Mode.SINGLE_NODE_MULTI_WRITER
                            : AccessMode.Mode.SINGLE_NODE_WRITER;
        };
    }
}
