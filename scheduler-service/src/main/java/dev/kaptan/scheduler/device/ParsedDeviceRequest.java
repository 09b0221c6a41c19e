package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.client.device.DeviceTaints;

import io.fabric8.kubernetes.api.model.resource.v1.CapacityRequirements;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceSelector;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceSubRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceToleration;
import io.fabric8.kubernetes.api.model.resource.v1.ExactDeviceRequest;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One request of a ResourceClaim, or one of its subrequests.
 *
 * @param request the name of the request
 * @param name the name used in the allocation: {@code REQUEST} or {@code REQUEST/ALTERNATIVE}
 * @param all whether it requests every matching device, in which case {@code count} is 0
 * @param admin whether it requests admin access, which includes devices in use
 * @param capacity the minimum capacities of each device, by name
 */
record ParsedDeviceRequest(
        String request,
        String name,
        String className,
        boolean all,
        int count,
        boolean admin,
        List<DeviceSelector> selectors,
        List<DeviceToleration> tolerations,
        Map<String, Quantity> capacity) {

    private static final String ALL = "All";

    ParsedDeviceRequest {
        selectors = List.copyOf(selectors);
        tolerations = List.copyOf(tolerations);
        capacity = Map.copyOf(capacity);
    }

    /** Returns the alternatives of a request in order of preference. */
    static List<ParsedDeviceRequest> alternatives(DeviceRequest request) {
        return request.getExactly() == null
                ? request.getFirstAvailable().stream().map(each -> of(request, each)).toList()
                : List.of(of(request.getName(), request.getExactly()));
    }

    private static ParsedDeviceRequest of(String name, ExactDeviceRequest exactly) {
        return new ParsedDeviceRequest(
                name,
                name,
                exactly.getDeviceClassName(),
                ALL.equals(exactly.getAllocationMode()),
                count(exactly.getAllocationMode(), exactly.getCount()),
                Boolean.TRUE.equals(exactly.getAdminAccess()),
                exactly.getSelectors(),
                exactly.getTolerations(),
                amounts(exactly.getCapacity()));
    }

    private static ParsedDeviceRequest of(DeviceRequest request, DeviceSubRequest alternative) {
        return new ParsedDeviceRequest(
                request.getName(),
                request.getName() + "/" + alternative.getName(),
                alternative.getDeviceClassName(),
                ALL.equals(alternative.getAllocationMode()),
                count(alternative.getAllocationMode(), alternative.getCount()),
                false,
                alternative.getSelectors(),
                alternative.getTolerations(),
                amounts(alternative.getCapacity()));
    }

    private static int count(@Nullable String mode, @Nullable Long count) {
        return ALL.equals(mode)
                ? 0
                : (int) Math.min(Integer.MAX_VALUE, Objects.requireNonNullElse(count, 1L));
    }

    private static Map<String, Quantity> amounts(@Nullable CapacityRequirements capacity) {
        var amounts = new HashMap<String, Quantity>();
        if (capacity != null && capacity.getRequests() != null) {
            capacity.getRequests()
                    .forEach((name, amount) -> amounts.put(name, Quantity.parse("" + amount)));
        }
        return amounts;
    }

    /**
     * Returns whether this request is in a constraint's or configuration's {@code requests} list.
     * An empty list includes all.
     */
    boolean isAmong(List<String> requests) {
        return requests.isEmpty() || requests.contains(request) || requests.contains(name);
    }

    /** Returns whether both requests match the same devices. */
    boolean isEquivalentTo(ParsedDeviceRequest other) {
        return className.equals(other.className)
                && all == other.all
                && admin == other.admin
                && selectors.equals(other.selectors)
                && tolerations.equals(other.tolerations)
                && capacity.equals(other.capacity);
    }

    /** Returns the constraint's {@code matchAttribute} or {@code distinctAttribute}. */
    static String attribute(DeviceConstraint constraint) {
        String match = constraint.getMatchAttribute();
        return match == null ? constraint.getDistinctAttribute() : match;
    }

    /** Returns whether the request tolerates these device taints. */
    boolean toleratesAll(List<DeviceTaint> taints) {
        return taints.stream()
                .filter(DeviceTaints::preventsAllocation)
                .allMatch(taint ->
                        tolerations.stream().anyMatch(each -> DeviceTaints.tolerates(each, taint)));
    }
}
