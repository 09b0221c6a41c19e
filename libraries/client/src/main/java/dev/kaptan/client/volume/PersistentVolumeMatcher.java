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

/**
 * Matches PersistentVolumes to claims like upstream's {@code FindMatchingVolume}. Has no side
 * effects.
 */
public final class PersistentVolumeMatcher {

    /** Orders by best fit: fewest access modes first, then smallest capacity. */
    private static final Comparator<PersistentVolume> LEAST_WASTE =
            Comparator.comparingInt(
                            (PersistentVolume each) -> each.getSpec().getAccessModes().size())
                    .thenComparing(PersistentVolumeMatcher::capacity)
                    .thenComparing(each -> each.getMetadata().getName());

    private PersistentVolumeMatcher() {}

    /**
     * Returns the volume reserved for the claim, or else the smallest one that fits.
     *
     * @param reachable whether the volume is accessible from the node of the claim's Pod
     * @param reservedOnly whether to consider only volumes reserved for the claim
     */
    public static @Nullable PersistentVolume best(
            PersistentVolumeClaim claim,
            Collection<PersistentVolume> volumes,
            Predicate<PersistentVolume> reachable,
            boolean reservedOnly) {
        for (var volume : volumes) {
            if (isReservedFor(volume, claim) && fits(volume, claim)) {
                return reachable.test(volume) ? volume : null;
            }
        }
        return reservedOnly
                ? null
                : volumes.stream()
                        .filter(volume -> volume.getSpec().getClaimRef() == null)
                        .filter(PersistentVolumeMatcher::isAvailable)
                        .filter(volume -> fits(volume, claim))
                        .filter(volume -> matchesRequirements(volume, claim))
                        .filter(reachable)
                        .min(LEAST_WASTE)
                        .orElse(null);
    }

    private static boolean isAvailable(PersistentVolume volume) {
        return volume.getStatus() != null && "Available".equals(volume.getStatus().getPhase());
    }

    private static boolean fits(PersistentVolume volume, PersistentVolumeClaim claim) {
        return !OwnerReferences.isTerminating(volume)
                && capacity(volume).compareTo(requestedBytes(claim)) >= 0
                && hasAttributesClass(volume, claim)
                && mode(volume.getSpec().getVolumeMode())
                        .equals(mode(claim.getSpec().getVolumeMode()));
    }

    private static boolean matchesRequirements(
            PersistentVolume volume, PersistentVolumeClaim claim) {
        var selector = claim.getSpec().getSelector();
        return (selector == null
                        || LabelSelectors.matches(selector, volume.getMetadata().getLabels()))
                && hasClass(volume, claim)
                && hasModes(volume, claim);
    }

    private static boolean hasClass(PersistentVolume volume, PersistentVolumeClaim claim) {
        return StorageClasses.of(volume)
                .equals(Objects.requireNonNullElse(StorageClasses.of(claim), ""));
    }

    private static boolean hasAttributesClass(
            PersistentVolume volume, PersistentVolumeClaim claim) {
        return Objects.toString(volume.getSpec().getVolumeAttributesClassName(), "")
                .equals(Objects.toString(claim.getSpec().getVolumeAttributesClassName(), ""));
    }

    private static boolean hasModes(PersistentVolume volume, PersistentVolumeClaim claim) {
        return new HashSet<>(volume.getSpec().getAccessModes())
                .containsAll(claim.getSpec().getAccessModes());
    }

    /**
     * Checks the volume that a claim requests by name. Returns upstream's error message, or null if
     * the two can be bound.
     */
    public static @Nullable String mismatch(PersistentVolume volume, PersistentVolumeClaim claim) {
        if (OwnerReferences.isTerminating(volume)) {
            return "the volume is marked for deletion \"%s\""
                    .formatted(volume.getMetadata().getName());
        }
        if (capacity(volume).compareTo(requestedBytes(claim)) < 0) {
            return "requested PV is too small";
        }
        if (!hasClass(volume, claim)) {
            return "storageClassName does not match";
        }
        if (!hasAttributesClass(volume, claim)) {
            return "volumeAttributesClassName does not match";
        }
        if (!mode(volume.getSpec().getVolumeMode()).equals(mode(claim.getSpec().getVolumeMode()))) {
            return "incompatible volumeMode";
        }
        return hasModes(volume, claim) ? null : "incompatible accessMode";
    }

    /** Returns whether the volume's {@code claimRef} refers to the claim. The UID may be unset. */
    public static boolean isReservedFor(PersistentVolume volume, PersistentVolumeClaim claim) {
        var holder = volume.getSpec().getClaimRef();
        var meta = claim.getMetadata();
        return holder != null
                && Objects.equals(holder.getName(), meta.getName())
                && Objects.equals(holder.getNamespace(), meta.getNamespace())
                && (isEmpty(holder.getUid()) || holder.getUid().equals(meta.getUid()));
    }

    /** Returns the volume's capacity in bytes. */
    public static BigDecimal capacity(PersistentVolume volume) {
        return storage(volume.getSpec().getCapacity());
    }

    /** Returns the claim's storage request in bytes. */
    public static BigDecimal requestedBytes(PersistentVolumeClaim claim) {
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
