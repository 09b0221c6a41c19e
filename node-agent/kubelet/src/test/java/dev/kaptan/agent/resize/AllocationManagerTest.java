package dev.kaptan.agent.resize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.container.CgroupResourceCalculator;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Tests allocations on a node with one CPU and 1000 bytes. */
class AllocationManagerTest {
    private static final ComputeResourceAmounts NODE =
            new ComputeResourceAmounts(1000, 1000, 0, Map.of());

    @TempDir Path directory;
    private final Map<String, Pod> pods = new TreeMap<>();
    private final Map<String, ObservedPod> observed = new TreeMap<>();
    private AllocationManager allocations;

    @BeforeEach
    void restart() {
        allocations =
                new AllocationManager(
                        new AllocationCheckpoints(uid -> directory.resolve(uid)),
                        pods::values,
                        observed::get,
                        () -> NODE);
    }

    private static Pod pod(String uid, int cpu, int memory) {
        var amounts =
                Map.of(
                        "cpu", new Quantity(cpu + "m"),
                        "memory", new Quantity(Integer.toString(memory)));
        return new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                .editMetadata()
                .withName(uid)
                .withUid(uid)
                .endMetadata()
                .editSpec()
                .editFirstContainer()
                .withNewResources()
                .withRequests(amounts)
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }

    private void run(Pod pod) {
        var uid = PodAccessors.uid(pod);
        var size = ResizableResources.of(PodContainer.mainContainers(pod).getFirst());
        pods.put(uid, pod);
        observed.put(
                uid,
                new ObservedPod(
                        List.of(),
                        List.of(
                                new Container(
                                        "c-" + uid,
                                        "s",
                                        PodAccessors.identity(pod),
                                        "app",
                                        0,
                                        "i",
                                        "i",
                                        new ContainerState.Running(Instant.EPOCH),
                                        Map.of(ContainerLabels.SIZE, size.text()),
                                        Instant.EPOCH))));
    }

    private AllocationManager.ResizeResult resize(Pod pod) {
        pods.put(PodAccessors.uid(pod), pod);
        return allocations.allocate(pod, observed.get(PodAccessors.uid(pod)));
    }

    private static ComputeResourceAmounts allocated(AllocationManager.ResizeResult response) {
        return PodRequests.of(response.pod());
    }

    @Test
    void rejectsAResizeWithUpstreamsMessage() {
        run(pod("a", 500, 500));
        run(pod("b", 400, 400));
        var later = resize(pod("a", 700, 500));
        assertThat(later.reason()).isEqualTo("Deferred");
        assertThat(later.message())
                .isEqualTo(
                        "Node didn't have enough resource: cpu, requested: 700, used: 400,"
                                + " capacity: 1000");
        assertThat(allocated(later)).isEqualTo(new ComputeResourceAmounts(500, 500, 0, Map.of()));
        var never = resize(pod("a", 500, 2000));
        assertThat(never.reason()).isEqualTo("Infeasible");
        assertThat(never.message())
                .isEqualTo(
                        "Node didn't have enough capacity: memory, requested: 2000, capacity:"
                                + " 1000");
    }

    @Test
    void freeCapacityGoesByPriorityThenByClassThenByAge() {
        var names = List.of("urgent", "guaranteed", "older", "newer");
        run(pod("large", 600, 0));
        names.forEach(name -> run(pod(name, 50, 0)));
        for (var name : names) {
            var waiting =
                    pod(name, 600, 0)
                            .edit()
                            .editSpec()
                            .withPriority(name.equals("urgent") ? 1 : 0)
                            .endSpec()
                            .withNewStatus()
                            .withQosClass(name.equals("guaranteed") ? "Guaranteed" : "Burstable")
                            .addNewCondition()
                            .withType("PodResizePending")
                            .withLastTransitionTime(
                                    "2027-01-0%dT00:00:00Z".formatted(name.equals("older") ? 1 : 2))
                            .endCondition()
                            .endStatus()
                            .build();
            assertThat(resize(waiting).reason()).isEqualTo("Deferred");
        }
        pods.remove("large");

        for (var next : names) {
            assertThat(names.reversed())
                    .filteredOn(name -> pods.containsKey(name) && resize(pods.get(name)).accepted())
                    .containsExactly(next);
            pods.remove(next);
        }
    }

    @Test
    void aResizeThatDoesNotFitDelaysNoOther() {
        run(pod("urgent", 100, 0));
        run(pod("other", 500, 0));
        var urgent = pod("urgent", 900, 0);
        urgent.getSpec().setPriority(1);

        assertThat(resize(urgent).reason()).isEqualTo("Deferred");
        assertThat(resize(pod("other", 800, 0)).accepted()).isTrue();
    }

    @Test
    void allocatesCapacityThatAnotherPodFrees() {
        run(pod("a", 500, 500));
        run(pod("b", 400, 400));
        assertThat(resize(pod("a", 800, 500)).reason()).isEqualTo("Deferred");
        assertThat(resize(pod("b", 200, 400)).accepted()).isTrue();
        assertThat(resize(pod("a", 800, 500)).accepted()).isTrue();
        assertThat(resize(pod("a", 800, 500)).accepted()).as("told once").isFalse();
    }

    @Test
    void dropsAResizeThatWasReverted() {
        run(pod("a", 500, 500));
        assertThat(resize(pod("a", 5000, 500)).reason()).isEqualTo("Infeasible");
        var back = resize(pod("a", 500, 500));
        assertThat(back.reason()).isNull();
        assertThat(back.accepted()).isFalse();
    }

    @Test
    void restoresAllocatedAndAppliedResourcesAfterARestart() {
        run(pod("a", 500, 500));
        var bigger = pod("a", 900, 500);
        resize(bigger);
        var container = observed.get("a").containers().getFirst();
        assertThat(allocations.size(container).text()).contains("requests.cpu=500m");
        allocations.recordApplied(
                container, ResizableResources.of(PodContainer.mainContainers(bigger).getFirst()));
        restart();
        assertThat(allocations.size(container).text()).contains("requests.cpu=900m");
        run(pod("b", 50, 50));
        assertThat(resize(pod("b", 200, 50)).reason()).isEqualTo("Deferred");
        assertThat(allocated(resize(pod("a", 2000, 500))))
                .isEqualTo(new ComputeResourceAmounts(900, 500, 0, Map.of()));
    }

    @Seeded
    @Test
    void neverAllocatesMoreThanTheNodeHas() {
        for (long seed = 0; seed < Seeds.count(100); seed++) {
            var random = new SplittableRandom(seed);
            pods.clear();
            for (int i = 0; i < 5; i++) {
                run(pod(seed + "-" + i, 200, 200));
            }
            var given = new TreeMap<String, ComputeResourceAmounts>();
            pods.forEach((uid, pod) -> given.put(uid, PodRequests.of(pod)));
            for (int step = 0; step < 30; step++) {
                var uid = seed + "-" + random.nextInt(5);
                var wish = pod(uid, 10 + random.nextInt(600), 10 + random.nextInt(600));
                if (random.nextInt(10) == 0) {
                    restart();
                }
                given.put(uid, allocated(resize(wish)));
                var sum =
                        given.values().stream()
                                .reduce(ComputeResourceAmounts.NONE, ComputeResourceAmounts::plus);
                assertThat(sum.cpuMillis()).as("seed %d, CPU", seed).isLessThanOrEqualTo(1000);
                assertThat(sum.memoryBytes()).as("seed %d, memory", seed).isLessThanOrEqualTo(1000);
            }
        }
    }

    private static Pod withPodLevelMemory(int bytes) {
        var amounts = Map.of("memory", new Quantity(Integer.toString(bytes)));
        return new PodBuilder(pod("a", 100, 100))
                .editSpec()
                .withNewResources()
                .withRequests(amounts)
                .withLimits(amounts)
                .endResources()
                .endSpec()
                .build();
    }

    private static long memoryLimit(Pod pod) {
        return CgroupResourceCalculator.of(pod, PodContainer.mainContainers(pod).getFirst(), 1000)
                .memoryLimitBytes();
    }

    @Test
    void aContainerWithoutALimitFollowsTheAllocatedLimitOfItsPod() {
        run(withPodLevelMemory(300));
        run(pod("b", 400, 400));

        var deferred = resize(withPodLevelMemory(700));
        var accepted = resize(withPodLevelMemory(500));

        assertThat(deferred.reason()).isEqualTo("Deferred");
        assertThat(memoryLimit(deferred.pod())).isEqualTo(300);
        assertThat(accepted.accepted()).isTrue();
        assertThat(memoryLimit(accepted.pod())).isEqualTo(500);
        assertThat(resize(pod("b", 400, 600)).reason()).isEqualTo("Deferred");
    }
}
