package dev.kaptan.runtime.kernel;

import static dev.kaptan.runtime.kernel.ProcessCgroup.valueOrZero;

import dev.kaptan.runtime.ExtendedContainerStats.CpuThrottling;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Reads how the CFS bandwidth controller throttles a cgroup. */
final class CpuThrottlingReader {

    private CpuThrottlingReader() {}

    /** Returns a cgroup's CPU throttling statistics, or null if it has no CPU limit. */
    static @Nullable CpuThrottling throttling(ProcessCgroup group) throws IOException {
        var directory = group.find("cpu");
        if (directory == null) {
            return null;
        }
        boolean unified = group.isUnified();
        var limit =
                ProcessCgroup.text(directory.resolve(unified ? "cpu.max" : "cpu.cfs_quota_us"))
                        .strip();
        if (limit.isEmpty() || limit.startsWith("max") || limit.startsWith("-")) {
            return null;
        }
        var stat = ProcessCgroup.text(directory.resolve("cpu.stat"));
        return new CpuThrottling(
                valueOrZero(stat, "nr_periods"),
                valueOrZero(stat, "nr_throttled"),
                unified
                        ? valueOrZero(stat, "throttled_usec") * 1000
                        : valueOrZero(stat, "throttled_time"));
    }
}
