package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What other claims have of the devices.
 *
 * @param taken tests whether a device is allocated as a whole
 * @param shared returns the capacities that a device's shares consume, or null if it has none
 */
record DeviceUsage(
        Predicate<DeviceId> taken, Function<DeviceId, @Nullable Map<String, Quantity>> shared) {

    boolean isInUse(DeviceId device) {
        return taken.test(device) || shared.apply(device) != null;
    }
}
