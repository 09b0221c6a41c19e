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
 * A ResourceClaim that has no allocation yet.
 *
 * @param requests the alternatives of each request, one of which must be satisfied
 * @param classes the DeviceClasses that the requests reference, by name
 */
record UnallocatedClaim(
        ResourceClaim claim,
        List<List<ParsedDeviceRequest>> requests,
        Map<String, DeviceClass> classes) {

    UnallocatedClaim {
        requests = List.copyOf(requests);
        classes = Map.copyOf(classes);
    }

    /**
     * Parses a ResourceClaim.
     *
     * @throws DeviceAllocationException if a DeviceClass does not exist
     */
    static UnallocatedClaim of(
            ResourceClaim claim, Function<String, @Nullable DeviceClass> classes) {
        var requests =
                claim.getSpec().getDevices() == null
                        ? List.<List<ParsedDeviceRequest>>of()
                        : claim.getSpec().getDevices().getRequests().stream()
                                .map(ParsedDeviceRequest::alternatives)
                                .toList();
        var known = new HashMap<String, DeviceClass>();
        for (List<ParsedDeviceRequest> alternatives : requests) {
            for (ParsedDeviceRequest requestedDevices : alternatives) {
                DeviceClass found = classes.apply(requestedDevices.className());
                if (found == null) {
                    throw new DeviceAllocationException(
                            "request %s: device class %s does not exist"
                                    .formatted(
                                            requestedDevices.name(), requestedDevices.className()));
                }
                known.put(requestedDevices.className(), found);
            }
        }
        return new UnallocatedClaim(claim, requests, known);
    }

    String name() {
        return claim.getMetadata().getNamespace() + "/" + claim.getMetadata().getName();
    }

    DeviceClass classOf(ParsedDeviceRequest requestedDevices) {
        return Objects.requireNonNull(classes.get(requestedDevices.className()));
    }

    List<DeviceConstraint> constraints() {
        return claim.getSpec().getDevices() == null
                ? List.of()
                : claim.getSpec().getDevices().getConstraints();
    }
}
