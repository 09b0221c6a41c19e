package dev.kaptan.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.boot.CadvisorMetrics.Seen;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerDetails;
import dev.kaptan.runtime.ContainerDetails.Disk;
import dev.kaptan.runtime.ContainerDetails.Interface;
import dev.kaptan.runtime.ContainerDetails.Throttling;
import dev.kaptan.runtime.ContainerDetails.Traffic;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerUsage;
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
    void trafficBelongsToThePodAndStandsThereOnce() {
        var text = text("10.0.0.2", seen("a", details("eth0")), seen("b", details("eth0")));
        assertThat(text.lines())
                .filteredOn(line -> line.startsWith("container_network_receive_bytes_total"))
                .containsExactly(
                        "container_network_receive_bytes_total{container=\"\",id=\"/kubepods/podu1/s1\","
                            + "image=\"\",interface=\"eth0\",name=\"s1\",namespace=\"default\",pod=\"web\"}"
                            + " 1.0 1000");
        assertThat(text)
                .contains("container_fs_reads_total{container=\"a\",device=\"/dev/sda\"")
                .contains("container_fs_reads_total{container=\"b\",device=\"/dev/sda\"")
                .contains("container_cpu_cfs_throttled_seconds_total{container=\"a\"");
    }

    @Test
    void aPodOnTheHostsNetworkHasNoTrafficOfItsOwn() {
        assertThat(text(null, seen("a", details("eth0"))))
                .doesNotContain("interface=")
                .contains("container_memory_cache{container=\"a\"");
    }

    @Test
    void containersWithoutDetailsAreShownAllTheSame() {
        assertThat(text("10.0.0.2", seen("a", null)))
                .contains("container_cpu_usage_seconds_total{container=\"a\"")
                .doesNotContain("container_memory_cache{");
    }

    /** A container with the right to do so renames its interfaces: other Pods' figures stay. */
    @Test
    void namesOfInterfacesBreakNothing() {
        assertThat(text("10.0.0.2", seen("a", details("a\"b\\"))))
                .contains("interface=\"a\\\"b\\\\\",");
    }

    private static String text(@Nullable String ip, Seen... containers) {
        var sandbox = new Sandbox("s1", POD, 0, true, ip, Map.of(), NOW);
        return new CadvisorMetrics(List.of(containers), Map.of("u1", sandbox)).text();
    }

    private static Seen seen(String name, @Nullable ContainerDetails details) {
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
        return new Seen(container, USAGE, details);
    }

    private static ContainerDetails details(String device) {
        return new ContainerDetails(
                5,
                6,
                new Throttling(7, 8, 9),
                List.of(new Disk("/dev/sda", 1, 2, 3, 4)),
                List.of(new Interface(device, new Traffic(1, 2, 3, 4), Traffic.NONE)));
    }
}
