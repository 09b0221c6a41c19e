package dev.kaptan.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Plans thousands of random states; a failure prints the seed that reproduces it. */
class RandomPlansTest {
    private static final int STATES = 5_000;

    private static FakePodRuntime world(SplittableRandom random) {
        var podRuntime = new FakePodRuntime(pod(random));
        int sandboxes = random.nextInt(3);
        for (int i = 0; i < sandboxes; i++) {
            podRuntime.sandbox(i, random.nextInt(4) > 0 && i == sandboxes - 1);
        }
        var names = new ArrayList<String>();
        podRuntime.pod.getSpec().getInitContainers().forEach(c -> names.add(c.getName()));
        podRuntime.pod.getSpec().getContainers().forEach(c -> names.add(c.getName()));
        names.forEach(name -> runs(podRuntime, name, random));
        return podRuntime;
    }

    private static void runs(FakePodRuntime podRuntime, String name, SplittableRandom random) {
        int runs = podRuntime.sandboxes.isEmpty() ? 0 : random.nextInt(4);
        for (int attempt = 0; attempt < runs; attempt++) {
            boolean newest = attempt == runs - 1;
            switch (newest ? random.nextInt(4) : 3) {
                case 0 -> {
                    podRuntime.running(name, attempt);
                    if (random.nextInt(3) == 0) {
                        podRuntime.sizes.put(
                                podRuntime.containers.getLast().id(),
                                ResizableResources.parse("requests.cpu=" + random.nextInt(1, 4)));
                    }
                }
                case 1 -> podRuntime.created(name, attempt);
                default -> podRuntime.exited(name, attempt, random.nextInt(2));
            }
        }
        if (random.nextInt(4) == 0) {
            podRuntime.backOffs.put(
                    name,
                    new RestartBackoff(
                            Duration.ofSeconds(10L << random.nextInt(5)),
                            FakePodRuntime.NOW.minusSeconds(random.nextInt(100))));
        }
    }

    private static Container sized(Container container, SplittableRandom random) {
        return new ContainerBuilder(container)
                .withNewResources()
                .addToRequests("cpu", new Quantity(Integer.toString(random.nextInt(1, 4))))
                .endResources()
                .addNewResizePolicy(
                        "cpu", random.nextBoolean() ? "NotRequired" : "RestartContainer")
                .build();
    }

    private static Pod pod(SplittableRandom random) {
        var policy = List.of("Always", "OnFailure", "Never").get(random.nextInt(3));
        var mains = new Container[1 + random.nextInt(3)];
        for (int i = 0; i < mains.length; i++) {
            mains[i] = sized(TestPods.container("m" + i), random);
        }
        var inits = new Container[random.nextInt(3)];
        for (int i = 0; i < inits.length; i++) {
            inits[i] =
                    random.nextBoolean() ? TestPods.container("i" + i) : TestPods.sidecar("i" + i);
        }
        var pod = TestPods.withInits(TestPods.pod(policy, mains), inits);
        return switch (random.nextInt(6)) {
            case 0 -> TestPods.deleted(pod, random.nextInt(30));
            case 1 -> TestPods.withPhase(pod, random.nextBoolean() ? "Succeeded" : "Failed");
            default -> pod;
        };
    }

    @Seeded
    @Test
    void executingAPlanLeavesNothingToPlan() {
        for (long seed = 0; seed < Seeds.count(STATES); seed++) {
            var podRuntime = world(new SplittableRandom(seed));
            // Each started sidecar unblocks the next container, so each needs its own plan.
            for (int round = 0; round < 4; round++) {
                PodActionPlanner.plan(podRuntime.view()).steps().forEach(podRuntime::execute);
            }
            var left = PodActionPlanner.plan(podRuntime.view()).steps();
            if (podRuntime.objectDeleted) {
                assertThat(left)
                        .as("seed %d", seed)
                        .containsExactly(new PodAction.DeletePodObject());
            } else {
                assertThat(left).as("seed %d", seed).isEmpty();
            }
        }
    }

    @Seeded
    @Test
    void neverStartsAnythingInATerminalOrDeletedPod() {
        for (long seed = 0; seed < Seeds.count(STATES); seed++) {
            var podRuntime = world(new SplittableRandom(seed));
            if (!(podRuntime.view().lifetime() instanceof PodLifecycleState.Active)) {
                PodActionPlanner.plan(podRuntime.view()).steps().forEach(podRuntime::execute);
                assertThat(podRuntime.started).as("seed %d", seed).isEmpty();
                assertThat(podRuntime.view().observed().runsAnything())
                        .as("seed %d", seed)
                        .isFalse();
            }
        }
    }

    @Seeded
    @Test
    void aContainerRunsAtMostOnceAtATime() {
        for (long seed = 0; seed < Seeds.count(STATES); seed++) {
            var podRuntime = world(new SplittableRandom(seed));
            for (int round = 0; round < 4; round++) {
                PodActionPlanner.plan(podRuntime.view()).steps().forEach(podRuntime::execute);
                var running =
                        podRuntime.view().observed().running().stream().map(c -> c.name()).toList();
                assertThat(running).as("seed %d", seed).doesNotHaveDuplicates();
            }
        }
    }

    @Seeded
    @Test
    void noMainContainerRunsBeforeAllInitContainersHaveSucceeded() {
        for (long seed = 0; seed < Seeds.count(STATES); seed++) {
            var podRuntime = new FakePodRuntime(pod(new SplittableRandom(seed)));
            for (int round = 0; round < 4; round++) {
                PodActionPlanner.plan(podRuntime.view()).steps().forEach(podRuntime::execute);
            }
            boolean waits =
                    podRuntime.pod.getSpec().getInitContainers().stream()
                            .anyMatch(init -> init.getRestartPolicy() == null);
            if (waits) {
                assertThat(podRuntime.started)
                        .as("seed %d", seed)
                        .noneMatch(name -> name.startsWith("m"));
            }
        }
    }
}
