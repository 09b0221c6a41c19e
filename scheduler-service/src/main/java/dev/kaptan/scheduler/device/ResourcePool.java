package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A DRA resource pool: the devices that a driver publishes together. Partitions of one piece of
 * hardware consume shared counters (KEP-4815).
 */
final class ResourcePool {

    private final String driver;
    private final String name;
    private final @Nullable String problem;
    private final Map<String, Quantity> counters;
    private final List<PooledDevice> consumers = new ArrayList<>();

    /**
     * Creates a pool.
     *
     * @param problem why the pool is unusable, worded to follow "resource pool NAME is currently";
     *     null if it is usable
     * @param counters the shared counters, keyed by {@code SET/COUNTER}
     */
    ResourcePool(
            String driver, String name, @Nullable String problem, Map<String, Quantity> counters) {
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

    /** Adds a device that consumes counters. Called only while the pool is built. */
    void addConsumer(PooledDevice device) {
        consumers.add(device);
    }

    /** Returns the counters minus the consumption of the allocated devices. */
    Map<String, Quantity> remainingCounters(Predicate<DeviceId> taken) {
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
