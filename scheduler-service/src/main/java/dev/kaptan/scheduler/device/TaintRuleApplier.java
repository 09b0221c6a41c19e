package dev.kaptan.scheduler.device;

import dev.kaptan.client.device.DeviceTaints;

import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;

import java.util.Collection;
import java.util.List;

/** Adds the taints of DeviceTaintRules to the devices of ResourceSlices. */
record TaintRuleApplier(Collection<DeviceTaintRule> rules) {

    /** Returns the slice itself if no rule selects one of its devices, and otherwise a copy. */
    ResourceSlice apply(ResourceSlice slice) {
        var spec = slice.getSpec();
        if (rules.isEmpty()
                || spec.getDevices().stream().allMatch(device -> taints(spec, device).isEmpty())) {
            return slice;
        }
        var devices =
                spec.getDevices().stream()
                        .map(device -> device.edit().addAllToTaints(taints(spec, device)).build())
                        .toList();
        return slice.edit().editSpec().withDevices(devices).endSpec().build();
    }

    private List<DeviceTaint> taints(ResourceSliceSpec slice, Device device) {
        return rules.stream()
                .filter(rule ->
                        DeviceTaints.selects(
                                rule,
                                slice.getDriver(),
                                slice.getPool().getName(),
                                device.getName()))
                .map(rule -> rule.getSpec().getTaint())
                .toList();
    }
}
