package dev.kaptan.runtime.kernel;

import static dev.kaptan.runtime.kernel.ProcessCgroup.number;
import static dev.kaptan.runtime.kernel.ProcessCgroup.value;

import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.ExtendedContainerStats.InterfaceStats;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Reads container statistics from cgroup v1 and v2 files (see the kernel's {@code
 * cgroup-v1/memory.rst} and {@code cgroup-v2.rst}).
 */
public final class CgroupStatsReader {

    private final Path proc;
    private final Path root;
    private final DiskIoStatsReader disks;

    /** Creates a reader with the given locations of {@code /proc} and {@code /sys}. */
    public CgroupStatsReader(Path proc, Path sys) {
        this.proc = proc;
        this.root = sys.resolve("fs/cgroup");
        this.disks = new DiskIoStatsReader(sys.resolve("dev/block"));
    }

    /** Returns a reader for this host. */
    public static CgroupStatsReader ofHost() {
        return new CgroupStatsReader(Path.of("/proc"), Path.of("/sys"));
    }

    /**
     * Returns a container's CPU and memory usage, or null if its process or cgroup files are not
     * visible.
     *
     * @param pid the PID of a process in the container
     */
    public @Nullable ContainerUsage usage(long pid, String containerId, Instant at) {
        try {
            var group = group(pid, containerId);
            if (group == null) {
                return null;
            }
            return group.isUnified() ? version2(group, at) : version1(group, at);
        } catch (IOException e) {
            return null; // the process has exited, or these are not the host's files
        }
    }

    /**
     * Returns a container's extended statistics, or null if its process or cgroup files are not
     * visible.
     */
    public @Nullable ExtendedContainerStats details(long pid, String containerId) {
        try {
            var group = group(pid, containerId);
            if (group == null) {
                return null;
            }
            return details(
                    group, NetworkStatsReader.of(Files.readString(proc.resolve(pid + "/net/dev"))));
        } catch (IOException e) {
            return null; // the process has exited, or these are not the host's files
        }
    }

    /**
     * Returns the usage of a cgroup and its descendants, or null if its files are not visible.
     *
     * @param path its path as in {@code /proc/PID/cgroup}
     */
    public @Nullable ContainerUsage usage(String path, Instant at) {
        try {
            var group = ProcessCgroup.at(root, path);
            return group.isUnified() ? version2(group, at) : version1(group, at);
        } catch (IOException e) {
            return null;
        }
    }

    /** Like {@link #usage(String, Instant)}, for the extended statistics without interfaces. */
    public @Nullable ExtendedContainerStats details(String path) {
        try {
            return details(ProcessCgroup.at(root, path), List.of());
        } catch (IOException e) {
            return null;
        }
    }

    /** Like {@link #usage(String, Instant)}, for the bytes that are not reclaimable page cache. */
    public @Nullable Long unreclaimableMemory(String path) {
        try {
            var group = ProcessCgroup.at(root, path);
            var memory = group.directory("memory");
            var stat = Files.readString(memory.resolve("memory.stat"));
            var prefix = group.isUnified() ? "" : "total_";
            return number(
                            memory.resolve(
                                    group.isUnified() ? "memory.current" : "memory.usage_in_bytes"))
                    - value(stat, prefix + "active_file")
                    - value(stat, prefix + "inactive_file");
        } catch (IOException e) {
            return null;
        }
    }

    private ExtendedContainerStats details(ProcessCgroup group, List<InterfaceStats> interfaces)
            throws IOException {
        var memory = group.directory("memory");
        var stat = Files.readString(memory.resolve("memory.stat"));
        boolean unified = group.isUnified();
        var swap = unified ? ProcessCgroup.text(memory.resolve("memory.swap.current")) : "";
        return new ExtendedContainerStats(
                value(stat, unified ? "file" : "total_cache"),
                unified
                        ? Long.parseLong(swap.isEmpty() ? "0" : swap.strip())
                        : ProcessCgroup.valueOrZero(stat, "total_swap"),
                CpuThrottlingReader.throttling(group),
                disks.of(group),
                interfaces,
                new CgroupCountersReader(group).read());
    }

    private @Nullable ProcessCgroup group(long pid, String containerId) throws IOException {
        var memberships = Files.readString(proc.resolve(pid + "/cgroup"));
        return memberships.contains(containerId) ? new ProcessCgroup(root, memberships) : null;
    }

    private static ContainerUsage version1(ProcessCgroup group, Instant at) throws IOException {
        Path memory = group.directory("memory");
        String stat = Files.readString(memory.resolve("memory.stat"));
        return usage(
                at,
                number(group.directory("cpuacct").resolve("cpuacct.usage")),
                number(memory.resolve("memory.usage_in_bytes")),
                value(stat, "total_inactive_file"),
                value(stat, "total_rss"));
    }

    private static ContainerUsage version2(ProcessCgroup group, Instant at) throws IOException {
        Path directory = group.directory("memory");
        String stat = Files.readString(directory.resolve("memory.stat"));
        String cpu = Files.readString(directory.resolve("cpu.stat"));
        return usage(
                at,
                value(cpu, "usage_usec") * 1000,
                number(directory.resolve("memory.current")),
                value(stat, "inactive_file"),
                value(stat, "anon"));
    }

    private static ContainerUsage usage(
            Instant at, long cpuNanos, long memory, long inactive, long rss) {
        return new ContainerUsage(at, cpuNanos, Math.max(0, memory - inactive), rss);
    }
}
