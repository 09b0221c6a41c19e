package dev.kaptan.agent.server;

import dev.kaptan.agent.metrics.CadvisorMetrics;
import dev.kaptan.agent.metrics.CadvisorMetrics.ContainerSample;
import dev.kaptan.agent.metrics.CadvisorMetrics.DiskSample;
import dev.kaptan.agent.metrics.CadvisorMetrics.NodeSample;
import dev.kaptan.agent.metrics.ResourceMetrics;
import dev.kaptan.agent.metrics.VolumeStatsCollector;
import dev.kaptan.agent.node.HostUsage;
import dev.kaptan.agent.stats.ContainerUsageCollector;
import dev.kaptan.agent.stats.PodUsage;
import dev.kaptan.agent.stats.VolumeStatsCache;
import dev.kaptan.agent.stats.VolumeStatsCache.PvcStats;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Serves {@code /metrics/resource} and {@code /stats/summary}: CPU and memory usage of the node,
 * Pods and containers for metrics-server and similar tools, and the usage of the Pods'
 * PersistentVolumeClaims.
 */
final class StatsEndpoint {
    private final RuntimePodCache view;
    private final ContainerRuntime runtime;
    private final String node;
    private final boolean onlyNodeOnHost;
    private final VolumeStatsCache claims;
    private final InstantSource clock;

    /**
     * The samples of the last summary by container ID or Pod UID, from which CPU rates are
     * computed.
     */
    private volatile Map<String, ContainerUsage> previous = Map.of();

    StatsEndpoint(
            RuntimePodCache view,
            ContainerRuntime runtime,
            String node,
            boolean onlyNodeOnHost,
            VolumeStatsCache claims,
            InstantSource clock) {
        this.onlyNodeOnHost = onlyNodeOnHost;
        this.claims = claims;
        this.clock = clock;
        this.view = view;
        this.runtime = runtime;
        this.node = node;
    }

    private Map<Container, ContainerUsage> usages() {
        var containers =
                view.all().values().stream().flatMap(pod -> pod.running().stream()).toList();
        return ContainerUsageCollector.of(containers, runtime::usage);
    }

    private Map<PodIdentity, PodUsage> pods(Map<Container, ContainerUsage> usages) {
        return PodUsage.of(
                sandboxes().values(), usages, CgroupStatsReader.ofHost(), clock.instant());
    }

    /** Returns the latest sandbox of each Pod, by UID. */
    private Map<String, Sandbox> sandboxes() {
        var sandboxes = new HashMap<String, Sandbox>();
        view.all()
                .forEach((uid, pod) -> {
                    var latest = pod.latestSandbox();
                    if (latest != null) {
                        sandboxes.put(uid, latest);
                    }
                });
        return sandboxes;
    }

    String resource() {
        var usages = usages();
        return ResourceMetrics.text(host(usages), clock.instant(), usages, pods(usages));
    }

    String cadvisor() {
        var containerSample = new ArrayList<ContainerSample>();
        var usages = usages();
        usages.forEach((container, usage) ->
                containerSample.add(
                        new ContainerSample(container, usage, runtime.details(container.id()))));
        return new CadvisorMetrics(
                        containerSample,
                        pods(usages),
                        sandboxes(),
                        new NodeSample(host(usages), disk(), clock.instant()))
                .text();
    }

    private @Nullable DiskSample disk() {
        var directory = runtime.imageDirectory();
        if (directory == null) {
            return null;
        }
        try {
            var store = Files.getFileStore(directory);
            return new DiskSample(
                    store.name(),
                    store.getTotalSpace() - store.getUnallocatedSpace(),
                    store.getTotalSpace());
        } catch (IOException unreadable) {
            return null;
        }
    }

    /**
     * Returns the host's usage, or the sum of this node's containers if several nodes share the
     * host.
     */
    private HostUsage host(Map<Container, ContainerUsage> usages) {
        if (onlyNodeOnHost) {
            return HostUsage.now();
        }
        long cpu = 0;
        long memory = 0;
        for (var usage : usages.values()) {
            cpu += usage.cpuNanos();
            memory += usage.memoryWorkingSetBytes();
        }
        return new HostUsage(cpu, memory);
    }

    Map<String, Object> summary() {
        var usages = usages();
        var host = host(usages);
        var time = clock.instant().toString();
        var containers = new HashMap<PodIdentity, List<Map<String, Object>>>();
        var samples = new HashMap<String, ContainerUsage>();
        usages.forEach((container, usage) -> {
            containers
                    .computeIfAbsent(container.pod(), pod -> new ArrayList<>())
                    .add(stats(container, usage));
            samples.put(container.id(), usage);
        });
        var volumes = claims.snapshot().stream().collect(Collectors.groupingBy(PvcStats::podUid));
        var pods = new ArrayList<Map<String, Object>>();
        pods(usages)
                .forEach((pod, whole) -> {
                    if (containers.containsKey(pod)) {
                        pods.add(
                                stats(
                                        pod,
                                        whole,
                                        containers.get(pod),
                                        volumes.getOrDefault(pod.uid(), List.of())));
                        samples.put(pod.uid(), whole.usage());
                    }
                });
        previous = samples;
        return Map.of(
                "node",
                Map.of(
                        "nodeName",
                        node,
                        "cpu",
                        Map.of("time", time, "usageCoreNanoSeconds", host.cpuNanos()),
                        "memory",
                        nodeMemory(time, host, usages.values())),
                "pods",
                pods);
    }

    private Map<String, Object> stats(Container container, ContainerUsage usage) {
        var start =
                container.state() instanceof ContainerState.Running(Instant startedAt)
                        ? startedAt
                        : container.createdAt();
        var shown = stats(container.id(), start, usage, runtime.details(container.id()));
        shown.put("name", container.name());
        return shown;
    }

    /**
     * Returns the fields that containers and Pods have in common.
     *
     * @param id the key of the previous sample
     */
    private Map<String, Object> stats(
            String id,
            Instant start,
            ContainerUsage usage,
            @Nullable ExtendedContainerStats details) {
        var time = usage.at().toString();
        var before = previous.getOrDefault(id, new ContainerUsage(start, 0, 0, 0));
        long withCache = details == null ? 0 : details.counters().memory().usageBytes();
        var shown = new LinkedHashMap<String, Object>();
        shown.put("startTime", start.toString());
        shown.put(
                "cpu",
                Map.of(
                        "time",
                        time,
                        "usageNanoCores",
                        nanoCores(before, usage),
                        "usageCoreNanoSeconds",
                        usage.cpuNanos()));
        shown.put(
                "memory",
                Map.of(
                        "time",
                        time,
                        "usageBytes",
                        Math.max(withCache, usage.memoryWorkingSetBytes()),
                        "workingSetBytes",
                        usage.memoryWorkingSetBytes(),
                        "rssBytes",
                        usage.memoryRssBytes()));
        return shown;
    }

    private Map<String, Object> nodeMemory(
            String time, HostUsage host, Collection<ContainerUsage> containers) {
        long workingSet = host.memoryWorkingSetBytes();
        var memory =
                onlyNodeOnHost
                        ? HostUsage.Memory.now()
                        : new HostUsage.Memory(
                                workingSet,
                                containers.stream()
                                        .mapToLong(ContainerUsage::memoryRssBytes)
                                        .sum());
        return Map.of(
                "time",
                time,
                "usageBytes",
                Math.max(memory.usedBytes(), workingSet),
                "workingSetBytes",
                workingSet,
                "rssBytes",
                memory.anonymousBytes());
    }

    private static long nanoCores(ContainerUsage before, ContainerUsage now) {
        long elapsed = Duration.between(before.at(), now.at()).toNanos();
        return elapsed <= 0
                ? 0
                : Math.max(0, Math.round(1e9 * (now.cpuNanos() - before.cpuNanos()) / elapsed));
    }

    private Map<String, Object> stats(
            PodIdentity pod,
            PodUsage whole,
            List<Map<String, Object>> containers,
            List<PvcStats> volumes) {
        var sandbox = view.of(pod.uid()).latestSandbox();
        var start = sandbox == null ? whole.usage().at() : sandbox.createdAt();
        var shown = stats(pod.uid(), start, whole.usage(), whole.details());
        shown.put(
                "podRef",
                Map.of("name", pod.name(), "namespace", pod.namespace(), "uid", pod.uid()));
        shown.put("containers", containers);
        if (whole.details() != null) {
            shown.put(
                    "process_stats", Map.of("process_count", whole.details().counters().threads()));
        }
        if (!volumes.isEmpty()) {
            shown.put("volume", volumes.stream().map(VolumeStatsCollector::summary).toList());
        }
        return shown;
    }
}
