package dev.kaptan.client.device;

import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.helpers.selector.Toleration;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceToleration;

import org.jspecify.annotations.Nullable;

/** Matches device taints with tolerations, and DeviceTaintRules with devices (KEP-5055). */
public final class DeviceTaints {

    private DeviceTaints() {}

    /** Returns whether a rule taints a device. */
    public static boolean selects(DeviceTaintRule rule, String driver, String pool, String device) {
        var selector = rule.getSpec().getDeviceSelector();
        return selector != null
                && matches(selector.getDriver(), driver)
                && matches(selector.getPool(), pool)
                && matches(selector.getDevice(), device);
    }

    private static boolean matches(@Nullable String selected, String actual) {
        return selected == null || selected.equals(actual);
    }

    public static boolean tolerates(DeviceToleration toleration, DeviceTaint taint) {
        return Toleration.of(
                        toleration.getKey(),
                        toleration.getOperator(),
                        toleration.getValue(),
                        toleration.getEffect())
                .tolerates(of(taint));
    }

    public static boolean preventsAllocation(DeviceTaint taint) {
        return of(taint).preventsScheduling();
    }

    private static Taint of(DeviceTaint taint) {
        return Taint.of(taint.getKey(), taint.getValue(), taint.getEffect());
    }
}
