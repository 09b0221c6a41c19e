package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** PersistentVolumeClaims and the storage that they ask for, in all and by StorageClass. */
record PvcQuotaEvaluator() implements QuotaEvaluator {

    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String STORAGE = "requests.storage";
    private static final String OF_CLASS = ".storageclass.storage.k8s.io/";
    private static final String OLD_FIELD = "volume.beta.kubernetes.io/storage-class";
    private static final Set<String> MEASURED = Set.of("count/" + CLAIMS, CLAIMS, STORAGE);

    @Override
    public boolean measures(String amount) {
        return MEASURED.contains(amount)
                || amount.endsWith(OF_CLASS + CLAIMS)
                || amount.endsWith(OF_CLASS + STORAGE);
    }

    @Override
    public ResourceAmounts usage(ObjectNode claim, Instant now) {
        ResourceAmounts usage = ResourceAmounts.one("count/" + CLAIMS, CLAIMS);
        Quantity storage = storage(claim);
        String name = className(claim);
        if (!name.isEmpty()) {
            usage = usage.plus(ResourceAmounts.one(name + OF_CLASS + CLAIMS));
        }
        if (storage == null) {
            return usage;
        }
        return usage.plus(
                name.isEmpty()
                        ? ResourceAmounts.each(storage, STORAGE)
                        : ResourceAmounts.each(storage, STORAGE, name + OF_CLASS + STORAGE));
    }

    private static String className(ObjectNode claim) {
        String old = Json.text(claim, "metadata", "annotations", OLD_FIELD);
        return old.isEmpty() ? Json.text(claim, "spec", "storageClassName") : old;
    }

    /** In whole bytes. A claim that is made smaller again keeps what it was given. */
    private static @Nullable Quantity storage(ObjectNode claim) {
        String asked = Json.text(claim, "spec", "resources", "requests", "storage");
        if (asked.isEmpty()) {
            return null;
        }
        String given = Json.text(claim, "status", "allocatedResources", "storage");
        Quantity request = whole(Quantity.parse(asked));
        Quantity allocated = given.isEmpty() ? Quantity.ZERO : whole(Quantity.parse(given));
        return allocated.compareTo(request) > 0 ? allocated : request;
    }

    private static Quantity whole(Quantity amount) {
        return amount.whole() ? amount : Quantity.of(amount.value());
    }

    @Override
    public boolean changes(ObjectNode claim, ObjectNode old) {
        return !claim.path("spec").equals(old.path("spec"));
    }

    @Override
    public boolean isIn(QuotaScope scope, ObjectNode claim) {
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
