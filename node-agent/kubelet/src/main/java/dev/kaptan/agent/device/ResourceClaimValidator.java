package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.DriverState;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import java.util.List;

/** Checks that a Pod may use the devices of a ResourceClaim, with upstream's error messages. */
public final class ResourceClaimValidator {

    private ResourceClaimValidator() {}

    /**
     * Validates all claims of a Pod.
     *
     * @throws PluginDriverException for the first claim that the Pod cannot use
     */
    public static void requireUsable(Pod pod, DraApi api) throws PluginDriverException {
        for (var use : PodClaimReference.of(pod)) {
            of(pod, use, fetch(pod, use, api));
        }
    }

    static ResourceClaim fetch(Pod pod, PodClaimReference use, DraApi api)
            throws PluginDriverException {
        var claim = api.claim(pod.getMetadata().getNamespace(), use.claim());
        if (claim == null) {
            throw PluginDriverException.of(
                    "fetch ResourceClaim %s: resourceclaims.resource.k8s.io \"%s\" not found"
                            .formatted(use.claim(), use.claim()));
        }
        return claim;
    }

    /** Returns the devices of a claim that is allocated. */
    static List<DeviceRequestAllocationResult> results(ResourceClaim claim) {
        var devices = claim.getStatus().getAllocation().getDevices();
        return devices == null ? List.of() : devices.getResults();
    }

    /** Validates the claim and returns what must be prepared for the Pod. */
    static ClaimInfo of(Pod pod, PodClaimReference use, ResourceClaim claim)
            throws PluginDriverException {
        var meta = claim.getMetadata();
        var user = pod.getMetadata();
        require(
                !use.generated() || OwnerReferences.controls(pod, claim),
                "ResourceClaim %s/%s was not created for pod %s/%s (pod is not owner)",
                meta.getNamespace(),
                meta.getName(),
                user.getNamespace(),
                user.getName());
        var status = claim.getStatus();
        require(
                ClaimReservations.contains(claim, user.getUid()),
                "pod %s (%s) is not allowed to use ResourceClaim %s (%s)",
                user.getName(),
                user.getUid(),
                meta.getName(),
                meta.getUid());
        var allocation = status == null ? null : status.getAllocation();
        if (allocation == null) {
            throw PluginDriverException.of(
                    "ResourceClaim %s: not allocated".formatted(meta.getName()));
        }
        var results = results(claim);
        return new ClaimInfo(
                meta.getNamespace(),
                meta.getName(),
                meta.getUid(),
                results.stream()
                        .map(each ->
                                String.join(
                                        "/",
                                        each.getDriver(),
                                        each.getPool(),
                                        each.getDevice(),
                                        each.getRequest()))
                        .sorted()
                        .toList(),
                List.of(user.getUid()),
                results.stream()
                        .map(each -> each.getDriver())
                        .distinct()
                        .sorted()
                        .map(driver -> new DriverState(driver, List.of()))
                        .toList(),
                "");
    }

    private static void require(boolean met, String otherwise, Object... arguments)
            throws PluginDriverException {
        if (!met) {
            throw PluginDriverException.of(otherwise.formatted(arguments));
        }
    }
}
