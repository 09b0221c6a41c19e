package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.resource.v1.CounterSet;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The devices of all ResourceSlices, from the newest generation of each pool. Node-local devices
 * are indexed by Node; the others are checked on every lookup.
 */
final class DeviceInventory {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceInventory.class);

    static final DeviceInventory EMPTY = of(List.of());

    private final Map<String, List<PooledDevice>> byNode = new HashMap<>();
    private final List<PooledDevice> multiNodeDevices = new ArrayList<>();

    /**
     * The parsed pools by {@code DRIVER/POOL}. A pool is parsed again only when its slices change.
     */
    private final Map<String, ParsedPool> parsedPools = new HashMap<>();

    private record ParsedPool(List<ResourceSliceSpec> slices, List<LocatedDevice> devices) {}

    /** A device and its Node, which is null if several Nodes can access the device. */
    private record LocatedDevice(PooledDevice device, @Nullable String node) {}

    private DeviceInventory() {}

    static DeviceInventory of(Collection<ResourceSlice> slices) {
        return new DeviceInventory().withSlices(slices);
    }

    /** Returns the inventory of these slices, reusing unchanged pools. */
    DeviceInventory withSlices(Collection<ResourceSlice> slices) {
        var pools = new TreeMap<String, List<ResourceSlice>>();
        for (ResourceSlice slice : slices) {
            String pool = slice.getSpec().getDriver() + "/" + slice.getSpec().getPool().getName();
            pools.computeIfAbsent(pool, absent -> new ArrayList<>()).add(slice);
        }
        var inventory = new DeviceInventory();
        pools.forEach((name, all) -> inventory.add(name, pool(parsedPools.get(name), newest(all))));
        return inventory;
    }

    private void add(String name, ParsedPool pool) {
        parsedPools.put(name, pool);
        for (LocatedDevice each : pool.devices()) {
            var node = each.node();
            if (node == null) {
                multiNodeDevices.add(each.device());
            } else {
                byNode.computeIfAbsent(node, absent -> new ArrayList<>()).add(each.device());
            }
        }
    }

    private static List<ResourceSliceSpec> newest(List<ResourceSlice> all) {
        long newest = all.stream().mapToLong(DeviceInventory::generation).max().orElse(0);
        return all.stream()
                .filter(slice -> generation(slice) == newest)
                .sorted(Comparator.comparing(slice -> slice.getMetadata().getName()))
                .map(ResourceSlice::getSpec)
                .toList();
    }

    private static ParsedPool pool(@Nullable ParsedPool before, List<ResourceSliceSpec> slices) {
        if (before != null && before.slices().equals(slices)) {
            return before;
        }
        ResourceSliceSpec first = slices.getFirst();
        var pool =
                new ResourcePool(
                        first.getDriver(),
                        first.getPool().getName(),
                        problem(slices),
                        counters(slices));
        var devices = new ArrayList<LocatedDevice>();
        for (ResourceSliceSpec slice : slices) {
            slice.getDevices().forEach(device -> place(pool, slice, device, devices));
        }
        return new ParsedPool(slices, devices);
    }

    private static Map<String, Quantity> counters(List<ResourceSliceSpec> slices) {
        var counters = new HashMap<String, Quantity>();
        for (ResourceSliceSpec slice : slices) {
            for (CounterSet set : slice.getSharedCounters()) {
                set.getCounters()
                        .forEach((name, counter) ->
                                counters.put(
                                        set.getName() + "/" + name,
                                        Quantity.parse(counter.getValue().toString())));
            }
        }
        return counters;
    }

    private static long generation(ResourceSlice slice) {
        Long generation = slice.getSpec().getPool().getGeneration();
        return generation == null ? 0 : generation;
    }

    private static @Nullable String problem(List<ResourceSliceSpec> slices) {
        Long count = slices.getFirst().getPool().getResourceSliceCount();
        if (count == null || count != slices.size()) {
            return "being updated";
        }
        var names = new HashSet<String>();
        boolean unique =
                slices.stream()
                        .flatMap(slice -> slice.getDevices().stream())
                        .allMatch(device -> names.add(device.getName()));
        return unique ? null : "invalid";
    }

    private static void place(
            ResourcePool pool,
            ResourceSliceSpec slice,
            Device device,
            List<LocatedDevice> devices) {
        boolean each = Boolean.TRUE.equals(slice.getPerDeviceNodeSelection());
        var nodeName = each ? device.getNodeName() : slice.getNodeName();
        var selector = each ? device.getNodeSelector() : slice.getNodeSelector();
        var everywhere = each ? device.getAllNodes() : slice.getAllNodes();
        try {
            if (nodeName != null && !nodeName.isEmpty()) {
                devices.add(
                        new LocatedDevice(
                                new PooledDevice(pool, device, nodeName, null), nodeName));
            } else if (Boolean.TRUE.equals(everywhere) || selector != null) {
                devices.add(
                        new LocatedDevice(new PooledDevice(pool, device, null, selector), null));
            }
        } catch (IllegalArgumentException odd) {
            // Skip the invalid device, so that the others remain usable.
            LOG.warn(
                    "device {} of {} is not available on any Node: {}",
                    device.getName(),
                    pool,
                    odd.getMessage());
        }
    }

    /** Returns the devices that the Node can access, including those of incomplete pools. */
    List<PooledDevice> on(NodeDescription node) {
        var devices = new ArrayList<>(byNode.getOrDefault(node.name(), List.of()));
        multiNodeDevices.stream().filter(device -> device.isOn(node)).forEach(devices::add);
        // A device that is ready at once is preferred.
        devices.sort(Comparator.comparing(device -> !device.bindingConditions().isEmpty()));
        return devices;
    }
}
