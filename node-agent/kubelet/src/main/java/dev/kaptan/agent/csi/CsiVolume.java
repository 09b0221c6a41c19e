package dev.kaptan.agent.csi;

import dev.kaptan.client.volume.CsiVolumeNames;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretReference;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A CSI volume that a Pod uses.
 *
 * @param name the name of the PersistentVolume or of the Pod's volume
 * @param block whether containers get a block device instead of a file system
 * @param inline whether it is an inline ephemeral volume, which lives as long as the Pod
 * @param fileSystem "" if the driver chooses it
 * @param accessModes those of the PersistentVolume; empty for an inline volume
 * @param attributes driver-specific attributes
 */
public record CsiVolume(
        Pod pod,
        String name,
        String driver,
        String handle,
        boolean inline,
        boolean block,
        boolean readOnly,
        String fileSystem,
        List<String> mountOptions,
        List<String> accessModes,
        Map<String, String> attributes,
        @Nullable SecretReference stageSecret,
        @Nullable SecretReference publishSecret,
        @Nullable SecretReference expandSecret) {

    public CsiVolume {
        mountOptions = mountOptions == null ? List.of() : List.copyOf(mountOptions);
        accessModes = accessModes == null ? List.of() : List.copyOf(accessModes);
        attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
    }

    /** Describes the PersistentVolume that a Pod's claim is bound to. */
    public static CsiVolume of(Pod pod, PersistentVolume volume, boolean readOnly) {
        var spec = volume.getSpec();
        var source = spec.getCsi();
        return new CsiVolume(
                pod,
                volume.getMetadata().getName(),
                source.getDriver(),
                source.getVolumeHandle(),
                false,
                "Block".equals(spec.getVolumeMode()),
                readOnly,
                Objects.requireNonNullElse(source.getFsType(), ""),
                spec.getMountOptions(),
                spec.getAccessModes(),
                source.getVolumeAttributes(),
                source.getNodeStageSecretRef(),
                source.getNodePublishSecretRef(),
                source.getNodeExpandSecretRef());
    }

    /** Describes an inline {@code csi} volume of a Pod. */
    public static CsiVolume inline(Pod pod, Volume volume) {
        var source = volume.getCsi();
        var secret = source.getNodePublishSecretRef();
        return new CsiVolume(
                pod,
                volume.getName(),
                source.getDriver(),
                CsiVolumeNames.inlineHandle(pod.getMetadata().getUid(), volume.getName()),
                true,
                false,
                Boolean.TRUE.equals(source.getReadOnly()),
                Objects.requireNonNullElse(source.getFsType(), ""),
                List.of(),
                List.of(),
                source.getVolumeAttributes(),
                null,
                secret == null
                        ? null
                        : new SecretReference(secret.getName(), pod.getMetadata().getNamespace()),
                null);
    }

    String podUid() {
        return pod.getMetadata().getUid();
    }
}
