package dev.kaptan.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The CPU quota of this process's cgroup. The load average does not show that it is throttled. */
public final class CpuQuota {

    private static final double CORES =
            cores(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));

    private CpuQuota() {}

    /** Returns the timeout for work that may take {@code onOneCore} when it gets a whole core. */
    public static Duration stretch(Duration onOneCore) {
        return Duration.ofMillis(Math.round(onOneCore.toMillis() / CORES));
    }

    /** Returns the smallest quota of the cgroup and its ancestors, in cores; at most one. */
    static double cores(Path membership, Path mount) {
        double cores = 1;
        for (var line : read(membership).lines().toList()) {
            var fields = line.split(":", 3);
            var root = mount.resolve(fields[1]);
            for (var group = root.resolve(fields[2].substring(1));
                    group != null && group.startsWith(root);
                    group = group.getParent()) {
                cores = Math.min(cores, quotaOf(group));
            }
        }
        return cores;
    }

    /** Reads the files of cgroup v2 or v1. Without a quota, they hold "max" or -1. */
    private static double quotaOf(Path group) {
        var limit =
                String.join(
                                " ",
                                read(group.resolve("cpu.max")),
                                read(group.resolve("cpu.cfs_quota_us")),
                                read(group.resolve("cpu.cfs_period_us")))
                        .strip();
        if (!limit.matches("[1-9]\\d* \\d+")) {
            return 1;
        }
        var micros = limit.split(" ", 2);
        return Double.parseDouble(micros[0]) / Double.parseDouble(micros[1]);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException absent) {
            return "";
        }
    }
}
