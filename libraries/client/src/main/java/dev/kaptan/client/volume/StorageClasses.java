package dev.kaptan.client.volume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;

/** Resolves the StorageClass of PersistentVolumeClaims and PersistentVolumes. */
public final class StorageClasses {

    /** Orders default StorageClasses as upstream does: newest first, then by name. */
    private static final Comparator<StorageClass> PREFERRED =
            Comparator.comparing((StorageClass each) -> each.getMetadata().getCreationTimestamp())
                    .reversed()
                    .thenComparing(each -> each.getMetadata().getName());

    private StorageClasses() {}

    /** Returns the claim's class name: "" if it explicitly requests no class, null if unset. */
    public static @Nullable String of(PersistentVolumeClaim claim) {
        var old = annotation(claim, StorageAnnotations.BETA_CLASS);
        return old == null ? claim.getSpec().getStorageClassName() : old;
    }

    /** Returns the volume's class name, or "" if it has none. */
    public static String of(PersistentVolume volume) {
        var old = annotation(volume, StorageAnnotations.BETA_CLASS);
        var name = old == null ? volume.getSpec().getStorageClassName() : old;
        return name == null ? "" : name;
    }

    /** Returns the default StorageClass, or null if there is none. */
    public static @Nullable StorageClass defaultClass(Collection<StorageClass> classes) {
        return classes.stream()
                .filter(each -> "true".equals(annotation(each, StorageAnnotations.DEFAULT_CLASS)))
                .min(PREFERRED)
                .orElse(null);
    }

    /** Returns whether the class uses {@code WaitForFirstConsumer} binding. */
    public static boolean delaysBinding(@Nullable StorageClass storageClass) {
        return storageClass != null
                && "WaitForFirstConsumer".equals(storageClass.getVolumeBindingMode());
    }

    /** Returns the value of an annotation, or null if the object does not have it. */
    public static @Nullable String annotation(HasMetadata object, String name) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get(name);
    }
}
