package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The devices that a driver describes together. Some may be parts of one piece of hardware: they
 * consume counters, of which there are only so many (KEP-4815).
 */
final class ResourcePool {

    private final String driver;
    private final String name;
    private final @Nullable String problem;
    private final Map<String, Quantity> counters;
    private final List<PooledDevice> consumers = new ArrayList<>();

    /**
     * @param problem why nothing can be allocated from it now, to follow {@code is currently}; null
     *     where something can
     * @param counters by {@code SET/COUNTER}
     */
    ResourcePool(String driver, String name, @Nullable String problem, Map<String, Quantity> counters) {
        this.driver = driver;
        this.name = name;
        this.problem = problem;
        this.counters = Map.copyOf(counters);
    }

    String driver() {
        return driver;
    }

    String name() {
        return name;
    }

    @Nullable String problem() {
        return problem;
    }

    /** Adds a device that consumes counters, while the pool is made. */
    void addConsumer(PooledDevice device) {
        consumers.add(device);
    }

    /** What the devices that are taken leave of the counters. */
    Map<String, Quantity> left(Predicate<DeviceId> taken) {
        var left = new HashMap<>(counters);
        for (PooledDevice device : consumers) {
            if (taken.test(device.id())) {
                device.consumed()
                        .forEach((counter, amount) ->
                                left.computeIfPresent(counter, (same, rest) -> rest.minus(amount)));
            }
        }
        return left;
    }

    @Override
    public String toString() {
        return driver + "/" + name;
    }
}
