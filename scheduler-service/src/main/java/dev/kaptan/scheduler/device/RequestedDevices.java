package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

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
 * What a request of a claim asks for, or one of its alternatives.
 *
 * @param request name of the request
 * @param name by which the allocation refers to it: {@code REQUEST} or {@code REQUEST/ALTERNATIVE}
 * @param all whether it is for every device that is selected; {@code count} is 0 then
 * @param admin whether devices in use are given, too, to be looked at
 * @param capacity the least that each device must have, by name
 */
record RequestedDevices(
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

    RequestedDevices {
        selectors = List.copyOf(selectors);
        tolerations = List.copyOf(tolerations);
        capacity = Map.copyOf(capacity);
    }

    /** What satisfies a request, the best first. */
    static List<RequestedDevices> alternatives(DeviceRequest request) {
        return request.getExactly() == null
                ? request.getFirstAvailable().stream().map(each -> of(request, each)).toList()
                : List.of(of(request.getName(), request.getExactly()));
    }

    private static RequestedDevices of(String name, ExactDeviceRequest exactly) {
        return new RequestedDevices(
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

    private static RequestedDevices of(DeviceRequest request, DeviceSubRequest alternative) {
        return new RequestedDevices(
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

    /** Whether a constraint or configuration that names these requests concerns this one. */
    boolean isAmong(List<String> requests) {
        return requests.isEmpty() || requests.contains(request) || requests.contains(name);
    }

    /** Whether every device that suits one of them suits the other. */
    boolean isLike(RequestedDevices other) {
        return className.equals(other.className)
                && all == other.all
                && admin == other.admin
                && selectors.equals(other.selectors)
                && tolerations.equals(other.tolerations)
                && capacity.equals(other.capacity);
    }

    /** The attribute that the devices of a constraint share, or do not share. */
    static String attribute(DeviceConstraint constraint) {
        String match = constraint.getMatchAttribute();
        return match == null ? constraint.getDistinctAttribute() : match;
    }

    /** Whether a device with these taints may be given for it. */
    boolean toleratesAll(List<DeviceTaint> taints) {
        return taints.stream()
                .filter(taint ->
                        "NoSchedule".equals(taint.getEffect())
                                || "NoExecute".equals(taint.getEffect()))
                .allMatch(taint -> tolerations.stream().anyMatch(each -> tolerates(each, taint)));
    }

    private static boolean tolerates(DeviceToleration toleration, DeviceTaint taint) {
        return isEmptyOr(toleration.getEffect(), taint.getEffect())
                && isEmptyOr(toleration.getKey(), taint.getKey())
                && ("Exists".equals(toleration.getOperator())
                        || Objects.requireNonNullElse(toleration.getValue(), "")
                                .equals(Objects.requireNonNullElse(taint.getValue(), "")));
    }

    private static boolean isEmptyOr(@Nullable String asked, @Nullable String there) {
        return asked == null || asked.isEmpty() || asked.equals(there);
    }
}
