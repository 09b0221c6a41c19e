package dev.kaptan.agent.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class NodeShutdownManagerTest {
    private static final int CRITICAL = 2_000_000_000;

    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Map<String, ObservedPod> observed = new LinkedHashMap<>();
    private final List<String> ended = new ArrayList<>();

    private void run(String name, int priority, long grace) {
        var pod =
                new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                        .editMetadata()
                        .withName(name)
                        .withUid(name + "-uid")
                        .endMetadata()
                        .editSpec()
                        .withPriority(priority)
                        .withTerminationGracePeriodSeconds(grace)
                        .endSpec()
                        .build();
        pods.put(PodAccessors.uid(pod), pod);
        observed.put(
                PodAccessors.uid(pod),
                new FakePodRuntime(pod).sandbox(0, true).running("app", 0).view().observed());
    }

    /** Terminates the Pod as a worker would, but instantly. */
    private void end(Pod pod, PodEviction why) {
        ended.add(pod.getMetadata().getName() + " " + why.grace().toSeconds());
        observed.remove(PodAccessors.uid(pod));
        pods.put(PodAccessors.uid(pod), TestPods.withPhase(pod, "Failed"));
        assertThat(why.reason()).isEqualTo("Terminated");
    }

    private NodeShutdownManager shutdown(ShutdownGracePeriods periods, boolean hostShuttingDown) {
        return new NodeShutdownManager(
                periods,
                () -> hostShuttingDown,
                () -> List.copyOf(pods.values()),
                uid -> observed.getOrDefault(uid, ObservedPod.EMPTY),
                this::end,
                InstantSource.system());
    }

    private static ShutdownGracePeriods seconds(int total, int critical) {
        return ShutdownGracePeriods.of(Duration.ofSeconds(total), Duration.ofSeconds(critical));
    }

    @Test
    void terminatesCriticalPodsLast() {
        run("dns", CRITICAL, 30);
        run("web", 0, 30);
        run("quick", -5, 3);
        var shutdown = shutdown(seconds(30, 10), true);
        var reported = new ArrayList<Boolean>();
        shutdown.beforeStop(() -> reported.add(shutdown.isInProgress()));
        assertThat(ended).containsExactly("web 20", "quick 3", "dns 10");
        assertThat(reported).as("takes no more Pods before it ends any").containsExactly(true);
    }

    @Test
    void leavesPodsAloneWhenOnlyTheAgentStops() {
        run("web", 0, 30);
        shutdown(seconds(30, 10), false).beforeStop(() -> {});
        shutdown(seconds(0, 0), true).beforeStop(() -> {});
        assertThat(ended).isEmpty();
    }

    @Test
    void ordersPodsByTheConfiguredPriorities() {
        run("high", 5000, 100);
        run("middle", 999, 100);
        run("low", -1, 100);
        run("highest", Integer.MAX_VALUE, 100);
        var periods =
                new TreeMap<>(
                        Map.of(
                                0, Duration.ofSeconds(1),
                                100, Duration.ofSeconds(2),
                                5000, Duration.ofSeconds(3)));
        shutdown(new ShutdownGracePeriods(periods), true).beforeStop(() -> {});
        assertThat(ended).containsExactly("low 1", "middle 2", "high 3", "highest 3");
    }
}
