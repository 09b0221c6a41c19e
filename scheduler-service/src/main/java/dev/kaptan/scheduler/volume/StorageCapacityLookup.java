package dev.kaptan.scheduler.volume;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import java.util.function.Predicate;

/** Where drivers that tell their free capacity have room for another volume. */
final class StorageCapacityLookup {
    private final Store<CSIDriver> drivers;
    private final Store<CSIStorageCapacity> capacities;

    /** To be made before the informers start. */
    StorageCapacityLookup(SharedInformers informers) {
        drivers = informers.of(CSIDriver.class).store();
        capacities = informers.of(CSIStorageCapacity.class).store();
    }

    /** Tells of a Node whether the claim's volume fits there. */
    Predicate<NodeDescription> of(PersistentVolumeClaim claim, StorageClass storageClass) {
        var driver = drivers.get(null, storageClass.getProvisioner());
        if (driver == null || !Boolean.TRUE.equals(driver.getSpec().getStorageCapacity())) {
            return node -> true;
        }
        var suitable =
                capacities.list().stream()
                        .filter(each ->
                                storageClass
                                        .getMetadata()
                                        .getName()
                                        .equals(each.getStorageClassName()))
                        .filter(each -> isEnough(each, claim))
                        .toList();
        return node ->
                suitable.stream()
                        .anyMatch(each -> LabelSelectors.matches(each.getNodeTopology(), node.labels()));
    }

    private static boolean isEnough(CSIStorageCapacity capacity, PersistentVolumeClaim claim) {
        var most =
                capacity.getMaximumVolumeSize() == null
                        ? capacity.getCapacity()
                        : capacity.getMaximumVolumeSize();
        return most != null
                && Quantity.getAmountInBytes(most).compareTo(PersistentVolumeMatcher.requested(claim)) >= 0;
    }
}
