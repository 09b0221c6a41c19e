package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.utils.Serialization;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** ResourceSlice and DeviceClass fixtures, with helpers that allocate claims from them. */
final class DeviceFixtures {

    private final List<ResourceSlice> slices = new ArrayList<>();
    private final Map<String, DeviceClass> classes = new HashMap<>();
    private final DeviceSelectorEvaluator selectors = new DeviceSelectorEvaluator();
    final Set<DeviceId> taken = new HashSet<>();
    final SharedCapacityTracker shares = new SharedCapacityTracker();

    static <T> T read(String yaml, Class<T> type) {
        return Serialization.unmarshal("---\n" + yaml, type);
    }

    /**
     * @param spec the slice spec without driver and pool, as a YAML flow mapping
     */
    DeviceFixtures slice(String name, long generation, int count, String spec) {
        var slice =
                read(
                        """
                        metadata: {name: %s}
                        spec: {driver: gpu.example.com, pool: {name: p, generation: %d, resourceSliceCount: %d}, %s}
                        """
                                .formatted(name, generation, count, spec),
                        ResourceSlice.class);
        slices.add(slice);
        return this;
    }

    DeviceFixtures deviceClass(String name, String spec) {
        var read = read("metadata: {name: %s}\nspec: %s".formatted(name, spec), DeviceClass.class);
        classes.put(name, read);
        return this;
    }

    /**
     * @param devices the claim's {@code spec.devices}
     */
    static ResourceClaim claim(String devices) {
        return read(
                "metadata: {namespace: default, name: c, uid: u}\nspec: {devices: %s}"
                        .formatted(devices),
                ResourceClaim.class);
    }

    DeviceAllocator allocator(List<ResourceClaim> claims, Predicate<DeviceId> isTaken) {
        var requested =
                claims.stream().map(claim -> UnallocatedClaim.of(claim, classes::get)).toList();
        return new DeviceAllocator(
                requested,
                DeviceInventory.of(slices),
                new DeviceUsage(isTaken, shares::consumed),
                selectors);
    }

    List<AllocationResult> allocate(NodeDescription node, ResourceClaim... claims) {
        return allocator(List.of(claims), taken::contains).allocate(node);
    }

    /** Returns the names of the devices allocated to one claim, or the failure reason. */
    String names(NodeDescription node, String devices) {
        try {
            return String.join(
                    " ",
                    allocate(node, claim(devices)).getFirst().getDevices().getResults().stream()
                            .map(DeviceRequestAllocationResult::getDevice)
                            .toList());
        } catch (DeviceAllocationException | InvalidDeviceRequestException allocationException) {
            return String.valueOf(allocationException.getMessage());
        }
    }
}
