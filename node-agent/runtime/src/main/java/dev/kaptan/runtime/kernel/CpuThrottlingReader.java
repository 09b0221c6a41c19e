package dev.kaptan.runtime.kernel;

import dev.kaptan.runtime.ExtendedContainerStats.CpuThrottling;
import static dev.kaptan.runtime.kernel.ControlGroup.valueOrZero;


import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** How the CFS bandwidth controller holds a group back. */
final class CpuThrottlingReader {

    private CpuThrottlingReader() {}

    /** Null where there is no limit. */
    static @Nullable CpuThrottling throttling(ControlGroup group) throws IOException {
        var directory = group.find("cpu");
        if (directory == null) {
            return null;
        }
        boolean unified = group.isUnified();
        var limit =
                ControlGroup.text(directory.resolve(unified ? "cpu.max" : "cpu.cfs_quota_us"))
                        .strip();
        if (limit.isEmpty() || limit.startsWith("max") || limit.startsWith("-")) {
            return null;
        }
        var stat = ControlGroup.text(directory.resolve("cpu.stat"));
        return new CpuThrottling(
                valueOrZero(stat, "nr_periods"),
                valueOrZero(stat, "nr_throttled"),
                unified
                        ? valueOrZero(stat, "throttled_usec") * 1000
                        : valueOrZero(stat, "throttled_time"));
    }
}
