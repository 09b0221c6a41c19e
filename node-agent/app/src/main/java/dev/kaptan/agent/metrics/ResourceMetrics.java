package dev.kaptan.agent.metrics;

import dev.kaptan.agent.node.HostUsage;
import dev.kaptan.agent.stats.PodUsage;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.PodIdentity;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Renders {@code /metrics/resource} with upstream's metric names and timestamps. Includes container
 * start times, which metrics-server requires.
 */
public final class ResourceMetrics {
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1e3;

    private final PrometheusTextWriter text = new PrometheusTextWriter();
    private final Map<Container, ContainerUsage> usages;
    private final Map<PodIdentity, PodUsage> pods;

    private ResourceMetrics(
            Map<Container, ContainerUsage> usages, Map<PodIdentity, PodUsage> pods) {
        this.pods = pods;
        this.usages = usages;
    }

    public static String text(
            HostUsage host,
            Instant now,
            Map<Container, ContainerUsage> usages,
            Map<PodIdentity, PodUsage> pods) {
        return new ResourceMetrics(usages, pods).of(host, now);
    }

    private String of(HostUsage host, Instant now) {
        each("container_cpu_usage_seconds_total", "counter", use -> use.cpuNanos() / NANOS);
        each("container_memory_working_set_bytes", "gauge", ContainerUsage::memoryWorkingSetBytes);
        text.header("container_start_time_seconds", "gauge");
        usages.keySet().forEach(this::start);
        text.header("node_cpu_usage_seconds_total", "counter");
        text.sample("node_cpu_usage_seconds_total", "", host.cpuNanos() / NANOS, now);
        text.header("node_memory_working_set_bytes", "gauge");
        text.sample("node_memory_working_set_bytes", "", host.memoryWorkingSetBytes(), now);
        text.header("pod_cpu_usage_seconds_total", "counter");
        byPod(ContainerUsage::cpuNanos)
                .forEach((pod, nanos) ->
                        text.sample(
                                "pod_cpu_usage_seconds_total", labels(pod), nanos / NANOS, now));
        text.header("pod_memory_working_set_bytes", "gauge");
        byPod(ContainerUsage::memoryWorkingSetBytes)
                .forEach((pod, bytes) ->
                        text.sample("pod_memory_working_set_bytes", labels(pod), bytes, now));
        text.header("resource_scrape_error", "gauge");
        text.sample("resource_scrape_error", "", 0, null);
        return text.toString();
    }

    private void each(String name, String type, ToDoubleFunction<ContainerUsage> amount) {
        text.header(name, type);
        usages.forEach((container, usage) ->
                text.sample(name, labels(container), amount.applyAsDouble(usage), usage.at()));
    }

    private void start(Container container) {
        if (container.state() instanceof ContainerState.Running(Instant startedAt)) {
            text.sample(
                    "container_start_time_seconds",
                    labels(container),
                    startedAt.toEpochMilli() / MILLIS,
                    null);
        }
    }

    private Map<PodIdentity, Long> byPod(ToLongFunction<ContainerUsage> amount) {
        var amounts = new LinkedHashMap<PodIdentity, Long>();
        pods.forEach((pod, whole) -> amounts.put(pod, amount.applyAsLong(whole.usage())));
        return amounts;
    }

    private static String labels(Container container) {
        return PrometheusTextWriter.labels(
                "container", container.name(),
                "namespace", container.pod().namespace(),
                "pod", container.pod().name());
    }

    private static String labels(PodIdentity pod) {
        return PrometheusTextWriter.labels("namespace", pod.namespace(), "pod", pod.name());
    }
}
