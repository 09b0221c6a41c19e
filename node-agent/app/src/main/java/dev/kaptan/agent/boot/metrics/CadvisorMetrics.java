package dev.kaptan.agent.boot.metrics;

import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.ExtendedContainerStats.CpuThrottling;
import dev.kaptan.runtime.ExtendedContainerStats.DiskIoStats;
import dev.kaptan.runtime.ExtendedContainerStats.InterfaceStats;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.Sandbox;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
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

    private final PrometheusTextWriter text = new PrometheusTextWriter();
    private final List<ContainerSample> containers;
    private final Map<Sandbox, ContainerSample> networks = new LinkedHashMap<>();

    /**
     * @param sandboxes the Pod sandboxes by Pod UID
     */
    public CadvisorMetrics(List<ContainerSample> containers, Map<String, Sandbox> sandboxes) {
        this.containers = containers;
        for (var each : containers) {
            var sandbox = sandboxes.get(each.container().pod().uid());
            if (sandbox != null && sandbox.ip() != null && each.details() != null) {
                networks.putIfAbsent(sandbox, each);
            }
        }
    }

    public String text() {
        counter("container_cpu_usage_seconds_total", use -> use.cpuNanos() / NANOS);
        usage("container_memory_working_set_bytes", ContainerUsage::memoryWorkingSetBytes);
        usage("container_memory_rss", ContainerUsage::memoryRssBytes);
        details("container_memory_cache", ExtendedContainerStats::memoryCacheBytes);
        details("container_memory_swap", ExtendedContainerStats::memorySwapBytes);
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

    private void hostGauge(String name, double value) {
        text.header(name, "gauge");
        text.sample(name, "", value, null);
    }

    private void counter(String name, ToDoubleFunction<ContainerUsage> amount) {
        text.header(name, "counter");
        containers.forEach(each -> sample(name, each, "", amount.applyAsDouble(each.usage())));
    }

    private void usage(String name, ToLongFunction<ContainerUsage> amount) {
        text.header(name, "gauge");
        containers.forEach(each -> sample(name, each, "", amount.applyAsLong(each.usage())));
    }

    private void details(String name, ToLongFunction<ExtendedContainerStats> amount) {
        text.header(name, "gauge");
        for (var each : containers) {
            if (each.details() != null) {
                sample(name, each, "", amount.applyAsLong(each.details()));
            }
        }
    }

    private void limit(String name, ToDoubleFunction<CpuThrottling> amount) {
        text.header(name, "counter");
        for (var each : containers) {
            var throttling = each.details() == null ? null : each.details().throttling();
            if (throttling != null) {
                sample(name, each, "", amount.applyAsDouble(throttling));
            }
        }
    }

    private void disks(String name, ToLongFunction<DiskIoStats> amount) {
        text.header(name, "counter");
        for (var each : containers) {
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

    private void sample(String name, ContainerSample containerSample, String device, double value) {
        Instant at = containerSample.usage().at();
        text.sample(name, labels(containerSample.container(), device), value, at);
    }

    private static String labels(Container container, String device) {
        var pod = container.pod();
        return PrometheusTextWriter.labels(
                "container", container.name(),
                "device", device,
                "id", cgroupPath(pod, container.id()),
                "image", container.imageReference(),
                "name", container.id(),
                "namespace", pod.namespace(),
                "pod", pod.name());
    }

    private static String labels(Sandbox sandbox, String device) {
        var pod = sandbox.pod();
        return PrometheusTextWriter.labels(
                "container", "",
                "id", cgroupPath(pod, sandbox.id()),
                "image", "",
                "interface", device,
                "name", sandbox.id(),
                "namespace", pod.namespace(),
                "pod", pod.name());
    }

    private static String cgroupPath(PodIdentity pod, String id) {
        return "/kubepods/pod%s/%s".formatted(pod.uid(), id);
    }
}
