package dev.kaptan.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.metrics.CadvisorMetrics.ContainerSample;
import dev.kaptan.agent.metrics.CadvisorMetrics.DiskSample;
import dev.kaptan.agent.metrics.CadvisorMetrics.NodeSample;
import dev.kaptan.agent.node.HostUsage;
import dev.kaptan.runtime.CgroupCounters;
import dev.kaptan.runtime.CgroupCounters.Cpu;
import dev.kaptan.runtime.CgroupCounters.Memory;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.ExtendedContainerStats.CpuThrottling;
import dev.kaptan.runtime.ExtendedContainerStats.DiskIoStats;
import dev.kaptan.runtime.ExtendedContainerStats.InterfaceStats;
import dev.kaptan.runtime.ExtendedContainerStats.TrafficCounters;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.Sandbox;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.Map;

class CadvisorMetricsTest {

    private static final Instant NOW = Instant.ofEpochMilli(1_000);
    private static final PodIdentity POD = new PodIdentity("default", "web", "u1");
    private static final ContainerUsage USAGE = new ContainerUsage(NOW, 2_000_000_000, 3, 4);

    @Test
    void reportsNetworkTrafficOncePerPod() {
        var text = text("10.0.0.2", sample("a", details("eth0")), sample("b", details("eth0")));
        assertThat(text.lines())
                .filteredOn(line -> line.startsWith("container_network_receive_bytes_total"))
                .containsExactly(
                        "container_network_receive_bytes_total{container=\"\",id=\"/kubepods/podu1/s1\","
                            + "image=\"kaptan.dev/pause:3\",interface=\"eth0\",name=\"s1\",namespace=\"default\",pod=\"web\"}"
                            + " 1.0 1000");
        assertThat(text)
                .contains("container_fs_reads_total{container=\"a\",device=\"/dev/sda\"")
                .contains("container_fs_reads_total{container=\"b\",device=\"/dev/sda\"")
                .contains("container_cpu_cfs_throttled_seconds_total{container=\"a\"");
    }

    @Test
    void aPodOnTheHostsNetworkHasNoTrafficOfItsOwn() {
        assertThat(text(null, sample("a", details("eth0"))))
                .doesNotContain("interface=")
                .contains("container_memory_cache{container=\"a\"");
    }

    @Test
    void reportsContainersWithoutDetails() {
        assertThat(text("10.0.0.2", sample("a", null)))
                .contains("container_cpu_usage_seconds_total{container=\"a\"")
                .doesNotContain("container_memory_cache{");
    }

    /**
     * A container that is allowed to rename its interfaces must not corrupt other Pods' metrics.
     */
    @Test
    void escapesInterfaceNames() {
        assertThat(text("10.0.0.2", sample("a", details("a\"b\\"))))
                .contains("interface=\"a\\\"b\\\\\",");
    }

    private static String text(@Nullable String ip, ContainerSample... containers) {
        var sandbox = new Sandbox("s1", POD, 0, true, ip, Map.of(), NOW);
        return new CadvisorMetrics(
                        List.of(containers),
                        Map.of(),
                        Map.of("u1", sandbox),
                        new NodeSample(
                                new HostUsage(5_000_000_000L, 6),
                                new DiskSample("/dev/sda", 7, 8),
                                NOW))
                .text();
    }

    private static ContainerSample sample(String name, @Nullable ExtendedContainerStats details) {
        var container =
                new Container(
                        "id-" + name,
                        "s1",
                        POD,
                        name,
                        0,
                        "sha256:1",
                        "web:1",
                        new ContainerState.Running(NOW),
                        Map.of(),
                        NOW);
        return new ContainerSample(container, USAGE, details);
    }

    private static ExtendedContainerStats details(String device) {
        return new ExtendedContainerStats(
                5,
                6,
                new CpuThrottling(7, 8, 9),
                List.of(new DiskIoStats("/dev/sda", 1, 2, 3, 4)),
                List.of(
                        new InterfaceStats(
                                device, new TrafficCounters(1, 2, 3, 4), TrafficCounters.NONE)),
                new CgroupCounters(new Cpu(1, 2, 3, 0, 5), new Memory(6, 7, 8, 9, 10), 11));
    }

    @Test
    void reportsLimitsAndTheWholeNode() {
        var lines =
                text("10.0.0.2", sample("a", details("eth0")))
                        .replaceAll("\\{container=\"a\".*}", "{a}")
                        .lines()
                        .toList();

        assertThat(lines)
                .contains(
                        "container_memory_usage_bytes{a} 6.0 1000",
                        "container_spec_memory_limit_bytes{a} 8.0 1000",
                        "container_oom_events_total{a} 10.0 1000",
                        "container_start_time_seconds{a} 1.0 1000",
                        "container_cpu_usage_seconds_total{id=\"/\"} 5.0 1000",
                        "container_fs_limit_bytes{device=\"/dev/sda\",id=\"/\"} 8.0 1000")
                .noneMatch(line -> line.startsWith("container_spec_cpu_quota"));
    }
}
