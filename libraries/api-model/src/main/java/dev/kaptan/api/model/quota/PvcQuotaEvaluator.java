package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Computes the quota usage of PersistentVolumeClaims: their count and requested storage, in total
 * and per StorageClass.
 */
record PvcQuotaEvaluator() implements QuotaEvaluator {

    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String STORAGE = "requests.storage";
    private static final String STORAGE_CLASS_INFIX = ".storageclass.storage.k8s.io/";
    private static final String LEGACY_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final Set<String> MEASURED = Set.of("count/" + CLAIMS, CLAIMS, STORAGE);

    @Override
    public boolean matchesResource(String amount) {
        return MEASURED.contains(amount)
                || amount.endsWith(STORAGE_CLASS_INFIX + CLAIMS)
                || amount.endsWith(STORAGE_CLASS_INFIX + STORAGE);
    }

    @Override
    public ResourceAmounts usage(ObjectNode claim, Instant now) {
        ResourceAmounts usage = ResourceAmounts.one("count/" + CLAIMS, CLAIMS);
        Quantity storage = storage(claim);
        String name = className(claim);
        if (!name.isEmpty()) {
            usage = usage.plus(ResourceAmounts.one(name + STORAGE_CLASS_INFIX + CLAIMS));
        }
        if (storage == null) {
            return usage;
        }
        return usage.plus(
                name.isEmpty()
                        ? ResourceAmounts.each(storage, STORAGE)
                        : ResourceAmounts.each(
                                storage, STORAGE, name + STORAGE_CLASS_INFIX + STORAGE));
    }

    private static String className(ObjectNode claim) {
        String old = Json.text(claim, "metadata", "annotations", LEGACY_CLASS_ANNOTATION);
        return old.isEmpty() ? Json.text(claim, "spec", "storageClassName") : old;
    }

    /**
     * Returns the larger of a claim's requested and allocated storage, or null if it requests none.
     */
    private static @Nullable Quantity storage(ObjectNode claim) {
        String requested = Json.text(claim, "spec", "resources", "requests", "storage");
        if (requested.isEmpty()) {
            return null;
        }
        String given = Json.text(claim, "status", "allocatedResources", "storage");
        Quantity request = roundUp(Quantity.parse(requested));
        Quantity allocated = given.isEmpty() ? Quantity.ZERO : roundUp(Quantity.parse(given));
        return allocated.compareTo(request) > 0 ? allocated : request;
    }

    private static Quantity roundUp(Quantity amount) {
        return amount.isWhole() ? amount : Quantity.of(amount.value());
    }

    @Override
    public boolean mayChangeUsage(ObjectNode claim, ObjectNode old) {
        return !claim.path("spec").equals(old.path("spec"));
    }

    @Override
    public boolean matchesScope(QuotaScope scope, ObjectNode claim) {
        return scope.name().equals("VolumeAttributesClass")
                && scope.selects(attributesClasses(claim));
    }

    private static List<String> attributesClasses(ObjectNode claim) {
        return Stream.of(
                        Json.text(claim, "spec", "volumeAttributesClassName"),
                        Json.text(claim, "status", "currentVolumeAttributesClassName"),
                        Json.text(
                                claim,
                                "status",
                                "modifyVolumeStatus",
                                "targetVolumeAttributesClassName"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}
