package dev.kaptan.controller.devicetaint;

import dev.kaptan.client.device.DeviceTaints;
import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceToleration;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Computes when the users of an allocated device must be evicted. Has no side effects. */
final class DeviceTaintDeadline {

    static final String NO_EXECUTE = "NoExecute";

    private DeviceTaintDeadline() {}

    /**
     * Returns the eviction time, which may be in the past, or null if the taint evicts nothing. Of
     * several matching tolerations, the longest counts.
     */
    static @Nullable Instant dueAt(DeviceTaint taint, List<DeviceToleration> tolerations) {
        if (!NO_EXECUTE.equals(taint.getEffect())) {
            return null;
        }
        long tolerated = 0;
        for (DeviceToleration toleration : tolerations) {
            if (DeviceTaints.tolerates(toleration, taint)) {
                if (toleration.getTolerationSeconds() == null) {
                    return null;
                }
                tolerated = Math.max(tolerated, toleration.getTolerationSeconds());
            }
        }
        Instant added =
                Objects.requireNonNullElse(
                        ApiTimestamps.parse(taint.getTimeAdded()), Instant.EPOCH);
        return ApiTimestamps.plusSecondsCapped(added, tolerated);
    }
}
