package dev.kaptan.agent.eviction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Tests pressure detection, eviction ranking and eviction messages. */
class NodePressureStateTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Duration TRANSITION = Duration.ofMinutes(5);
    private static final long MIB = 1 << 20;

    private static final List<EvictionThreshold> THRESHOLDS =
            Stream.concat(
                            EvictionThreshold.parse(
                                    "memory.available<100Mi, nodefs.available<10%", Duration.ZERO)
                                    .stream(),
                            EvictionThreshold.parse(
                                    "memory.available<300Mi", Duration.ofSeconds(90))
                                    .stream())
                    .toList();

    private static Map<EvictionSignal, SignalObservation> observations(
            long memoryMib, long diskMib) {
        return Map.of(
                EvictionSignal.MEMORY, new SignalObservation(memoryMib * MIB, 8000 * MIB),
                EvictionSignal.NODE_DISK, new SignalObservation(diskMib * MIB, 1000 * MIB));
    }

    @Test
    void keepsAConditionForTheTransitionPeriod() {
        var pressed = NodePressureState.NONE.next(THRESHOLDS, observations(1000, 99), NOW);
        assertThat(pressed.conditions(TRANSITION, NOW))
                .containsExactly(PressureCondition.DISK_PRESSURE);
        var relieved = pressed.next(THRESHOLDS, observations(1000, 100), NOW.plusSeconds(10));
        assertThat(relieved.due(NOW.plusSeconds(10))).isNull();
        assertThat(relieved.conditions(TRANSITION, NOW.plusSeconds(299)))
                .containsExactly(PressureCondition.DISK_PRESSURE);
        assertThat(relieved.conditions(TRANSITION, NOW.plusSeconds(300))).isEmpty();
    }

    @Test
    void waitsForTheGracePeriodOfASoftThreshold() {
        var soft = NodePressureState.NONE.next(THRESHOLDS, observations(200, 500), NOW);
        assertThat(soft.conditions(TRANSITION, NOW))
                .containsExactly(PressureCondition.MEMORY_PRESSURE);
        assertThat(soft.due(NOW.plusSeconds(89))).isNull();
        var still = soft.next(THRESHOLDS, observations(200, 500), NOW.plusSeconds(80));
        assertThat(still.due(NOW.plusSeconds(90))).isEqualTo(THRESHOLDS.getLast());
        var between = soft.next(THRESHOLDS, observations(400, 500), NOW.plusSeconds(80));
        assertThat(
                        between.next(THRESHOLDS, observations(200, 500), NOW.plusSeconds(85))
                                .due(NOW.plusSeconds(90)))
                .as("starts again")
                .isNull();
    }

    @Test
    void reclaimsMemoryBeforeDisk() {
        var both = NodePressureState.NONE.next(THRESHOLDS, observations(50, 50), NOW);
        assertThat(both.due(NOW)).isEqualTo(THRESHOLDS.getFirst());
    }

    @Test
    void staysUnderPressureUntilTheMinimumIsReclaimed() {
        var settings =
                new EvictionSettings(
                        "nodefs.available<10%",
                        "", Duration.ZERO, "nodefs.available=5%", Duration.ZERO, TRANSITION);
        var thresholds = settings.thresholds();
        assertThat(NodePressureState.NONE.next(thresholds, observations(1000, 149), NOW).due(NOW))
                .isNull();
        var met = NodePressureState.NONE.next(thresholds, observations(1000, 99), NOW);
        assertThat(met.next(thresholds, observations(1000, 149), NOW).due(NOW)).isNotNull();
        assertThat(met.next(thresholds, observations(1000, 150), NOW).due(NOW)).isNull();
    }

    @Test
    void observesFreeInodesAndPids(@TempDir Path kernel) throws IOException {
        Files.createDirectories(kernel.resolve("sys/kernel"));
        Files.writeString(kernel.resolve("sys/kernel/pid_max"), "32768\n");
        Files.writeString(kernel.resolve("sys/kernel/threads-max"), "127000\n");
        Files.writeString(kernel.resolve("loadavg"), "0.10 0.20 0.30 2/768 12345\n");
        var signalObserver = new SignalObserver(kernel, kernel, () -> null, () -> null).observe();
        assertThat(signalObserver)
                .containsEntry(EvictionSignal.PIDS, new SignalObservation(32_000, 32_768));
        assertThat(signalObserver)
                .doesNotContainKey(EvictionSignal.MEMORY)
                .containsKey(EvictionSignal.NODE_DISK);
        var inodes = signalObserver.get(EvictionSignal.NODE_INODES);
        if (inodes != null) { // not every file system counts inodes
            assertThat(inodes.available()).isPositive().isLessThan(inodes.capacity());
        }
    }

    @Test
    void countsTheThreadsOfContainers(@TempDir Path kernel) throws IOException {
        var id = "0123456789abcdef".repeat(4);
        for (var process : List.of("1", "20", "21")) {
            Files.createDirectories(kernel.resolve(process).resolve("task").resolve(process));
            Files.writeString(
                    kernel.resolve(process).resolve("cgroup"),
                    process.equals("1") ? "0::/init.scope\n" : "0::/docker/" + id + "\n");
        }
        Files.createDirectories(kernel.resolve("21/task/22"));
        Files.createDirectories(kernel.resolve("30")); // a process that has exited in the meantime
        assertThat(new ContainerThreadCounter(kernel).count()).isEqualTo(Map.of(id, 3L));
    }

    @Test
    void reportsPidPressureWithUpstreamsMessage() {
        var threshold = EvictionThreshold.parse("pid.available<1k", Duration.ZERO).getFirst();
        assertThat(threshold.signal().condition()).isEqualTo(PressureCondition.PID_PRESSURE);
        assertThat(
                        EvictionMessages.of(
                                threshold,
                                new SignalObservation(420, 32_768),
                                candidate("a", 0, 1, 2)))
                .isEqualTo(
                        "The node was low on resource: pids. Threshold quantity: 1k, available:"
                                + " 420. ");
        var files = EvictionThreshold.parse("nodefs.inodesFree<5%", Duration.ZERO).getFirst();
        assertThat(
                        EvictionMessages.of(
                                files,
                                new SignalObservation(12_000, 6_553_600),
                                candidate("a", 0, 1, 2)))
                .isEqualTo(
                        "The node was low on resource: inodes. Threshold quantity: 320Ki,"
                                + " available: 12k. ");
    }

    @Test
    void rejectsInvalidThresholds() {
        assertThatThrownBy(() -> EvictionThreshold.parse("memory.free<1Gi", Duration.ZERO))
                .hasMessage("unsupported eviction signal memory.free");
        assertThatThrownBy(() -> EvictionThreshold.parse("memory.available", Duration.ZERO))
                .hasMessage(
                        "invalid eviction threshold syntax memory.available, expected"
                                + " <signal><operator><value>");
        assertThatThrownBy(() -> EvictionThreshold.parseReclaims("memory.available<1Gi"))
                .hasMessageContaining("expected <signal>=<value>");
    }

    private static EvictionCandidate candidate(
            String name, int priority, long requestMib, long usedMib) {
        var pod =
                new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                        .editMetadata()
                        .withName(name)
                        .endMetadata()
                        .editSpec()
                        .withPriority(priority)
                        .editFirstContainer()
                        .withNewResources()
                        .addToRequests("memory", new Quantity(requestMib + "Mi"))
                        .endResources()
                        .endContainer()
                        .endSpec()
                        .build();
        return new EvictionCandidate(pod, requestMib * MIB, Map.of("app", usedMib * MIB), 0);
    }

    @Test
    void ranksByExcessThenPriorityThenUsageOverRequest() {
        var expected =
                List.of(
                        candidate("over-low-much", 0, 100, 900),
                        candidate("over-low-little", 0, 700, 710),
                        candidate("over-high", 1000, 10, 5000),
                        candidate("within-low-near", 0, 500, 500),
                        candidate("within-low", 0, 500, 100),
                        candidate("within-high", 1000, 500, 400));
        for (int seed = 0; seed < 100; seed++) {
            var shuffled = new ArrayList<>(expected);
            shuffled.add(candidate("critical", 2_000_000_000, 0, 7000));
            Collections.shuffle(shuffled, new Random(seed));
            assertThat(EvictionCandidate.ranked(shuffled)).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void usesUpstreamsEvictionMessage() {
        var signalObservation = new SignalObservation(91_240 * 1024, 8000 * MIB);
        var text =
                EvictionMessages.of(
                        THRESHOLDS.getFirst(), signalObservation, candidate("a", 0, 256, 1200));
        assertThat(text)
                .isEqualTo(
                        "The node was low on resource: memory. Threshold quantity: 100Mi,"
                                + " available: 91240Ki. Container app was using 1200Mi, request is"
                                + " 256Mi, has larger consumption of memory. ");
    }

    private static Pod limited(String limitOfContainer, String limitOfVolume) {
        return new PodBuilder(
                        TestPods.pod(
                                "Always", TestPods.container("app"), TestPods.container("other")))
                .editSpec()
                .editFirstContainer()
                .withNewResources()
                .addToLimits("ephemeral-storage", new Quantity(limitOfContainer))
                .endResources()
                .endContainer()
                .addNewVolume()
                .withName("cache")
                .withNewEmptyDir()
                .withSizeLimit(new Quantity(limitOfVolume))
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .build();
    }

    private static String excess(Pod pod, long appMib, long otherMib, long cacheMib) {
        return new PodStorageUsage(
                        Map.of("app", appMib * MIB, "other", otherMib * MIB),
                        Map.of("cache", cacheMib * MIB))
                .violationMessage(pod);
    }

    @Test
    void enforcesEphemeralStorageLimits() {
        var pod = limited("100Mi", "50Mi");
        assertThat(PodStorageUsage.hasLimits(pod)).isTrue();
        assertThat(PodStorageUsage.hasLimits(TestPods.pod("Always", TestPods.container("a"))))
                .isFalse();
        assertThat(excess(pod, 50, 0, 50)).isNull();
        assertThat(excess(pod, 0, 0, 51))
                .isEqualTo("Usage of EmptyDir volume \"cache\" exceeds the limit \"50Mi\". ");
        assertThat(excess(pod, 40, 40, 40))
                .isEqualTo(
                        "Pod ephemeral local storage usage exceeds the total limit of containers"
                                + " 100Mi. ");
        assertThat(excess(limited("0", "1Gi"), 400, 400, 40)).as("0 is no limit").isNull();
    }

    @Test
    void observesTheMemoryThatThePodsMayStillUse(@TempDir Path proc) throws IOException {
        Files.writeString(proc.resolve("meminfo"), "MemTotal: 8 kB\nMemAvailable: 4 kB\n");

        var observed = new SignalObserver(proc, proc, () -> null, () -> 100L).observe();

        assertThat(observed).containsEntry(EvictionSignal.MEMORY, new SignalObservation(100, 8192));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readsAllDigitsOfTheKernelsProcessLimit() throws IOException {
        assertThat(SignalObserver.maxProcesses(Path.of("/proc"))).isGreaterThan(300);
    }
}
