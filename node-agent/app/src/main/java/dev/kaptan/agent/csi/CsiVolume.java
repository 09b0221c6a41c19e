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
 * A volume that a Pod wants of a CSI driver.
 *
 * @param name of the PersistentVolume, or of the Pod's volume
 * @param block whether containers get it as a device and not as files
 * @param inline whether the Pod describes it itself, so that it lives as long as the Pod
 * @param fileSystem "" where the driver chooses it
 * @param accessModes of the PersistentVolume; none for an inline volume
 * @param attributes the driver's own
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

    /** Of a claim that is bound to that volume. */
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

    /** Of a volume of the type {@code csi} in a Pod. */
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
