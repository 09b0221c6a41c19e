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

/** Checks CSIStorageCapacity for drivers that publish their capacity. */
final class StorageCapacityLookup {
    private final Store<CSIDriver> drivers;
    private final Store<CSIStorageCapacity> capacities;

    /** Registers the required informers. Call this before the informers start. */
    StorageCapacityLookup(SharedInformers informers) {
        drivers = informers.of(CSIDriver.class).store();
        capacities = informers.of(CSIStorageCapacity.class).store();
    }

    /** Returns a predicate that tests whether a Node has capacity for the claim's volume. */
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
                        .anyMatch(each ->
                                LabelSelectors.matches(each.getNodeTopology(), node.labels()));
    }

    private static boolean isEnough(CSIStorageCapacity capacity, PersistentVolumeClaim claim) {
        var most =
                capacity.getMaximumVolumeSize() == null
                        ? capacity.getCapacity()
                        : capacity.getMaximumVolumeSize();
        return most != null
                && Quantity.getAmountInBytes(most)
                                .compareTo(PersistentVolumeMatcher.requestedBytes(claim))
                        >= 0;
    }
}
