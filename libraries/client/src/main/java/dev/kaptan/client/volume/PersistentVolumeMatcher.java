package dev.kaptan.client.volume;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Which volume suits which claim, as upstream's {@code FindMatchingVolume} decides. Pure. */
public final class PersistentVolumeMatcher {

    /** The least that is wasted: few access modes first, then few bytes. */
    private static final Comparator<PersistentVolume> LEAST_WASTE =
            Comparator.comparingInt(
                            (PersistentVolume each) -> each.getSpec().getAccessModes().size())
                    .thenComparing(PersistentVolumeMatcher::capacity)
                    .thenComparing(each -> each.getMetadata().getName());

    private PersistentVolumeMatcher() {}

    /**
     * The volume that a claim should get: the one that is held for it, or the smallest that fits.
     *
     * @param reachable whether the claim's Pod can use the volume where it runs
     * @param heldOnly whether only a volume counts that is held for the claim
     */
    public static @Nullable PersistentVolume best(
            PersistentVolumeClaim claim,
            Collection<PersistentVolume> volumes,
            Predicate<PersistentVolume> reachable,
            boolean heldOnly) {
        for (var volume : volumes) {
            if (isHeldFor(volume, claim) && canHold(volume, claim)) {
                return reachable.test(volume) ? volume : null;
            }
        }
        return heldOnly
                ? null
                : volumes.stream()
                        .filter(volume -> volume.getSpec().getClaimRef() == null)
                        .filter(PersistentVolumeMatcher::isAvailable)
                        .filter(volume -> canHold(volume, claim))
                        .filter(volume -> isWanted(volume, claim))
                        .filter(reachable)
                        .min(LEAST_WASTE)
                        .orElse(null);
    }

    private static boolean isAvailable(PersistentVolume volume) {
        return volume.getStatus() != null && "Available".equals(volume.getStatus().getPhase());
    }

    private static boolean canHold(PersistentVolume volume, PersistentVolumeClaim claim) {
        return !OwnerReferences.terminating(volume)
                && capacity(volume).compareTo(requested(claim)) >= 0
                && mode(volume.getSpec().getVolumeMode())
                        .equals(mode(claim.getSpec().getVolumeMode()));
    }

    private static boolean isWanted(PersistentVolume volume, PersistentVolumeClaim claim) {
        var selector = claim.getSpec().getSelector();
        return (selector == null || LabelSelectors.matches(selector, volume.getMetadata().getLabels()))
                && hasClass(volume, claim)
                && hasModes(volume, claim);
    }

    private static boolean hasClass(PersistentVolume volume, PersistentVolumeClaim claim) {
        return StorageClasses.of(volume)
                .equals(Objects.requireNonNullElse(StorageClasses.of(claim), ""));
    }

    private static boolean hasModes(PersistentVolume volume, PersistentVolumeClaim claim) {
        return new HashSet<>(volume.getSpec().getAccessModes())
                .containsAll(claim.getSpec().getAccessModes());
    }

    /** Why a volume that a claim names cannot be its own, in upstream's words; null if it can. */
    public static @Nullable String mismatch(PersistentVolume volume, PersistentVolumeClaim claim) {
        if (OwnerReferences.terminating(volume)) {
            return "the volume is marked for deletion \"%s\""
                    .formatted(volume.getMetadata().getName());
        }
        if (capacity(volume).compareTo(requested(claim)) < 0) {
            return "requested PV is too small";
        }
        if (!hasClass(volume, claim)) {
            return "storageClassName does not match";
        }
        if (!mode(volume.getSpec().getVolumeMode()).equals(mode(claim.getSpec().getVolumeMode()))) {
            return "incompatible volumeMode";
        }
        return hasModes(volume, claim) ? null : "incompatible accessMode";
    }

    /** Whether the volume's {@code claimRef} is this claim, be it by name alone. */
    public static boolean isHeldFor(PersistentVolume volume, PersistentVolumeClaim claim) {
        var holder = volume.getSpec().getClaimRef();
        var meta = claim.getMetadata();
        return holder != null
                && Objects.equals(holder.getName(), meta.getName())
                && Objects.equals(holder.getNamespace(), meta.getNamespace())
                && (isEmpty(holder.getUid()) || holder.getUid().equals(meta.getUid()));
    }

    /** In bytes. */
    public static BigDecimal capacity(PersistentVolume volume) {
        return storage(volume.getSpec().getCapacity());
    }

    /** In bytes. */
    public static BigDecimal requested(PersistentVolumeClaim claim) {
        var resources = claim.getSpec().getResources();
        return storage(resources == null ? null : resources.getRequests());
    }

    private static BigDecimal storage(@Nullable Map<String, Quantity> amounts) {
        var storage = amounts == null ? null : amounts.get("storage");
        return storage == null ? BigDecimal.ZERO : Quantity.getAmountInBytes(storage);
    }

    private static String mode(@Nullable String mode) {
        return mode == null || mode.isEmpty() ? "Filesystem" : mode;
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }
}
