package dev.kaptan.agent.metrics;

import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.agent.node.HostUsage;
import dev.kaptan.agent.stats.PodUsage;
import dev.kaptan.runtime.CgroupCounters;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.ExtendedContainerStats.CpuThrottling;
import dev.kaptan.runtime.ExtendedContainerStats.DiskIoStats;
import dev.kaptan.runtime.ExtendedContainerStats.InterfaceStats;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.builtin.BuiltInImage;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Renders {@code /metrics/cadvisor} with cAdvisor's metric names. Network metrics are reported per
 * Pod, except for Pods on the host network.
 */
public final class CadvisorMetrics {

    private static final double NANOS = 1e9;

    /**
     * The usage of a running container.
     *
     * @param details additional statistics from the kernel, or null if the agent cannot read them
     */
    public record ContainerSample(
            Container container, ContainerUsage usage, @Nullable ExtendedContainerStats details) {}

    /**
     * The usage of the whole node, which cAdvisor reports as the cgroup {@code /}.
     *
     * @param disk the file system of the engine's images and containers, or null if it cannot be
     *     read
     */
    public record NodeSample(HostUsage usage, @Nullable DiskSample disk, Instant at) {}

    /** The usage of a file system. */
    public record DiskSample(String device, long usedBytes, long capacityBytes) {}

    /**
     * The usage of a container's cgroup or a Pod's.
     *
     * @param container null for a Pod
     */
    private record CgroupSample(
            PodIdentity pod,
            @Nullable Container container,
            ContainerUsage usage,
            @Nullable ExtendedContainerStats details) {}

    private final PrometheusTextWriter text = new PrometheusTextWriter();
    private final List<CgroupSample> cgroups = new ArrayList<>();
    private final Map<PodIdentity, PodUsage> pods;
    private final NodeSample node;
    private final Map<Sandbox, ContainerSample> networks = new LinkedHashMap<>();

    /**
     * @param sandboxes the Pod sandboxes by Pod UID
     */
    public CadvisorMetrics(
            List<ContainerSample> containers,
            Map<PodIdentity, PodUsage> pods,
            Map<String, Sandbox> sandboxes,
            NodeSample node) {
        this.node = node;
        this.pods = pods;
        for (var each : containers) {
            cgroups.add(
                    new CgroupSample(
                            each.container().pod(),
                            each.container(),
                            each.usage(),
                            each.details()));
            var sandbox = sandboxes.get(each.container().pod().uid());
            if (sandbox != null && sandbox.ip() != null && each.details() != null) {
                networks.putIfAbsent(sandbox, each);
            }
        }
        pods.forEach((pod, whole) -> {
            if (whole.cgroup() != null) {
                cgroups.add(new CgroupSample(pod, null, whole.usage(), whole.details()));
            }
        });
    }

    public String text() {
        counter("container_cpu_usage_seconds_total", use -> use.cpuNanos() / NANOS);
        root("container_cpu_usage_seconds_total", node.usage().cpuNanos() / NANOS);
        usage("container_memory_working_set_bytes", ContainerUsage::memoryWorkingSetBytes);
        root("container_memory_working_set_bytes", node.usage().memoryWorkingSetBytes());
        usage("container_memory_rss", ContainerUsage::memoryRssBytes);
        details("container_memory_cache", ExtendedContainerStats::memoryCacheBytes);
        details("container_memory_swap", ExtendedContainerStats::memorySwapBytes);
        cgroupCounters();
        limits();
        times();
        fileSystem();
        limit("container_cpu_cfs_periods_total", CpuThrottling::periods);
        limit("container_cpu_cfs_throttled_periods_total", CpuThrottling::throttledPeriods);
        limit("container_cpu_cfs_throttled_seconds_total", all -> all.throttledNanos() / NANOS);
        disks("container_fs_reads_total", DiskIoStats::reads);
        disks("container_fs_writes_total", DiskIoStats::writes);
        disks("container_fs_reads_bytes_total", DiskIoStats::readBytes);
        disks("container_fs_writes_bytes_total", DiskIoStats::writtenBytes);
        network("receive_bytes", each -> each.received().bytes());
        network("receive_packets", each -> each.received().packets());
        network("receive_errors", each -> each.received().errors());
        network("receive_packets_dropped", each -> each.received().dropped());
        network("transmit_bytes", each -> each.sent().bytes());
        network("transmit_packets", each -> each.sent().packets());
        network("transmit_errors", each -> each.sent().errors());
        network("transmit_packets_dropped", each -> each.sent().dropped());
        hostGauge("machine_cpu_cores", Runtime.getRuntime().availableProcessors());
        hostGauge("machine_memory_bytes", HostMemory.bytes());
        return text.toString();
    }

    private void cgroupCounters() {
        cgroup("container_cpu_user_seconds_total", all -> all.cpu().userNanos() / NANOS);
        cgroup("container_cpu_system_seconds_total", all -> all.cpu().systemNanos() / NANOS);
        cgroup("container_memory_usage_bytes", all -> all.memory().usageBytes());
        cgroup("container_memory_max_usage_bytes", all -> all.memory().maxUsageBytes());
        cgroup("container_memory_failcnt", all -> all.memory().limitHits());
        cgroup("container_oom_events_total", all -> all.memory().oomKills());
        cgroup("container_threads", CgroupCounters::threads);
    }

    /** As in cAdvisor, a missing memory limit is 0, and a missing CPU limit has no series. */
    private void limits() {
        cgroup("container_spec_memory_limit_bytes", all -> all.memory().limitBytes());
        cgroup("container_spec_cpu_shares", all -> all.cpu().shares());
        cgroup("container_spec_cpu_period", all -> all.cpu().periodMicros());
        text.header("container_spec_cpu_quota", "gauge");
        for (var each : cgroups) {
            long quota = each.details() == null ? 0 : each.details().counters().cpu().quotaMicros();
            if (quota > 0) {
                sample("container_spec_cpu_quota", each, "", quota);
            }
        }
    }

    private void times() {
        usage("container_last_seen", use -> use.at().getEpochSecond());
        text.header("container_start_time_seconds", "gauge");
        for (var each : cgroups) {
            if (each.container() != null
                    && each.container().state() instanceof ContainerState.Running(var startedAt)) {
                sample("container_start_time_seconds", each, "", startedAt.getEpochSecond());
            }
        }
    }

    private void fileSystem() {
        var disk = node.disk();
        if (disk != null) {
            var labels = PrometheusTextWriter.labels("device", disk.device(), "id", "/");
            text.header("container_fs_usage_bytes", "gauge");
            text.sample("container_fs_usage_bytes", labels, disk.usedBytes(), node.at());
            text.header("container_fs_limit_bytes", "gauge");
            text.sample("container_fs_limit_bytes", labels, disk.capacityBytes(), node.at());
        }
    }

    private void root(String name, double value) {
        text.sample(name, PrometheusTextWriter.labels("id", "/"), value, node.at());
    }

    private void cgroup(String name, ToDoubleFunction<CgroupCounters> amount) {
        text.header(
                name, name.endsWith("_total") || name.endsWith("_failcnt") ? "counter" : "gauge");
        for (var each : cgroups) {
            if (each.details() != null) {
                sample(name, each, "", amount.applyAsDouble(each.details().counters()));
            }
        }
    }

    private void hostGauge(String name, double value) {
        text.header(name, "gauge");
        text.sample(name, "", value, null);
    }

    private void counter(String name, ToDoubleFunction<ContainerUsage> amount) {
        text.header(name, "counter");
        cgroups.forEach(each -> sample(name, each, "", amount.applyAsDouble(each.usage())));
    }

    private void usage(String name, ToLongFunction<ContainerUsage> amount) {
        text.header(name, "gauge");
        cgroups.forEach(each -> sample(name, each, "", amount.applyAsLong(each.usage())));
    }

    private void details(String name, ToLongFunction<ExtendedContainerStats> amount) {
        text.header(name, "gauge");
        for (var each : cgroups) {
            if (each.details() != null) {
                sample(name, each, "", amount.applyAsLong(each.details()));
            }
        }
    }

    private void limit(String name, ToDoubleFunction<CpuThrottling> amount) {
        text.header(name, "counter");
        for (var each : cgroups) {
            var throttling = each.details() == null ? null : each.details().throttling();
            if (throttling != null) {
                sample(name, each, "", amount.applyAsDouble(throttling));
            }
        }
    }

    private void disks(String name, ToLongFunction<DiskIoStats> amount) {
        text.header(name, "counter");
        for (var each : cgroups) {
            if (each.details() != null) {
                for (var disk : each.details().disks()) {
                    sample(name, each, disk.device(), amount.applyAsLong(disk));
                }
            }
        }
    }

    private void network(String what, ToLongFunction<InterfaceStats> amount) {
        var name = "container_network_" + what + "_total";
        text.header(name, "counter");
        networks.forEach((sandbox, containerSample) -> {
            if (containerSample.details() != null) {
                for (var device : containerSample.details().interfaces()) {
                    text.sample(
                            name,
                            labels(sandbox, device.name()),
                            amount.applyAsLong(device),
                            containerSample.usage().at());
                }
            }
        });
    }

    private void sample(String name, CgroupSample cgroup, String device, double value) {
        text.sample(
                name, labels(cgroup.pod(), cgroup.container(), device), value, cgroup.usage().at());
    }

    /** As in cAdvisor, the series of a Pod have an empty container, image and name. */
    private String labels(PodIdentity pod, @Nullable Container container, String device) {
        return PrometheusTextWriter.labels(
                "container", container == null ? "" : container.name(),
                "device", device,
                "id", container == null ? cgroupPath(pod) : cgroupPath(pod) + "/" + container.id(),
                "image", container == null ? "" : container.imageReference(),
                "name", container == null ? "" : container.id(),
                "namespace", pod.namespace(),
                "pod", pod.name());
    }

    private String labels(Sandbox sandbox, String device) {
        var pod = sandbox.pod();
        return PrometheusTextWriter.labels(
                "container",
                "",
                "id",
                cgroupPath(pod) + "/" + sandbox.id(),
                "image",
                BuiltInImage.PAUSE.reference(),
                "interface",
                device,
                "name",
                sandbox.id(),
                "namespace",
                pod.namespace(),
                "pod",
                pod.name());
    }

    private String cgroupPath(PodIdentity pod) {
        var whole = pods.get(pod);
        return whole == null || whole.cgroup() == null
                ? "/kubepods/pod" + pod.uid()
                : whole.cgroup();
    }
}
