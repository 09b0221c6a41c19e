package dev.kaptan.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * A claim without devices.
 *
 * @param requests each with its alternatives, of which one is to be satisfied
 * @param classes by name: all that the requests refer to
 */
record UnallocatedClaim(
        ResourceClaim claim, List<List<RequestedDevices>> requests, Map<String, DeviceClass> classes) {

    UnallocatedClaim {
        requests = List.copyOf(requests);
        classes = Map.copyOf(classes);
    }

    /**
     * Reads a claim.
     * @throws DeviceAllocationException if a class is missing
     */
    static UnallocatedClaim of(ResourceClaim claim, Function<String, @Nullable DeviceClass> classes) {
        var requests =
                claim.getSpec().getDevices() == null
                        ? List.<List<RequestedDevices>>of()
                        : claim.getSpec().getDevices().getRequests().stream()
                                .map(RequestedDevices::alternatives)
                                .toList();
        var known = new HashMap<String, DeviceClass>();
        for (List<RequestedDevices> alternatives : requests) {
            for (RequestedDevices wanted : alternatives) {
                DeviceClass found = classes.apply(wanted.className());
                if (found == null) {
                    throw new DeviceAllocationException(
                            "request %s: device class %s does not exist"
                                    .formatted(wanted.name(), wanted.className()));
                }
                known.put(wanted.className(), found);
            }
        }
        return new UnallocatedClaim(claim, requests, known);
    }

    String name() {
        return claim.getMetadata().getNamespace() + "/" + claim.getMetadata().getName();
    }

    DeviceClass classOf(RequestedDevices wanted) {
        return Objects.requireNonNull(classes.get(wanted.className()));
    }

    List<DeviceConstraint> constraints() {
        return claim.getSpec().getDevices() == null
                ? List.of()
                : claim.getSpec().getDevices().getConstraints();
    }
}
