package dev.kaptan.scheduler.device;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Evaluates the conditions that devices must report before their Pod is bound (KEP-5007). */
public final class BindingConditions {

    private BindingConditions() {}

    public static boolean existIn(@Nullable AllocationResult allocation) {
        return AllocatedDeviceTracker.results(allocation).stream()
                .anyMatch(result -> !result.getBindingConditions().isEmpty());
    }

    public static boolean areMet(ResourceClaim claim) {
        return results(claim).stream()
                .allMatch(result ->
                        trueConditions(claim, result).stream()
                                .map(Condition::getType)
                                .toList()
                                .containsAll(result.getBindingConditions()));
    }

    /** Returns a failure condition that a device reports. */
    public static Optional<Condition> failure(ResourceClaim claim) {
        return results(claim).stream()
                .flatMap(result ->
                        trueConditions(claim, result).stream()
                                .filter(each ->
                                        result.getBindingFailureConditions()
                                                .contains(each.getType())))
                .findFirst();
    }

    private static List<DeviceRequestAllocationResult> results(ResourceClaim claim) {
        return AllocatedDeviceTracker.results(AllocatedDeviceTracker.allocation(claim));
    }

    private static List<Condition> trueConditions(
            ResourceClaim claim, DeviceRequestAllocationResult result) {
        return claim.getStatus().getDevices().stream()
                .filter(device ->
                        device.getDriver().equals(result.getDriver())
                                && device.getPool().equals(result.getPool())
                                && device.getDevice().equals(result.getDevice())
                                && Objects.equals(device.getShareID(), result.getShareID()))
                .flatMap(device -> device.getConditions().stream())
                .filter(condition -> "True".equals(condition.getStatus()))
                .toList();
    }
}
