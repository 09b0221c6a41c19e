package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Plans over thousands of random states; a failure names the seed to repeat it with. */
class RandomPlansTest {
    private static final int STATES = 5_000;

    private static FakePodRuntime world(SplittableRandom random) {
        var world = new FakePodRuntime(pod(random));
        int sandboxes = random.nextInt(3);
        for (int i = 0; i < sandboxes; i++) {
            world.sandbox(i, random.nextInt(4) > 0 && i == sandboxes - 1);
        }
        var names = new ArrayList<String>();
        world.pod.getSpec().getInitContainers().forEach(c -> names.add(c.getName()));
        world.pod.getSpec().getContainers().forEach(c -> names.add(c.getName()));
        names.forEach(name -> runs(world, name, random));
        return world;
    }

    private static void runs(FakePodRuntime world, String name, SplittableRandom random) {
        int runs = world.sandboxes.isEmpty() ? 0 : random.nextInt(4);
        for (int attempt = 0; attempt < runs; attempt++) {
            boolean newest = attempt == runs - 1;
            switch (newest ? random.nextInt(4) : 3) {
                case 0 -> {
                    world.running(name, attempt);
                    if (random.nextInt(3) == 0) {
                        world.sizes.put(
                                world.containers.getLast().id(),
                                ResizableResources.parse("requests.cpu=" + random.nextInt(1, 4)));
                    }
                }
                case 1 -> world.created(name, attempt);
                default -> world.exited(name, attempt, random.nextInt(2));
            }
        }
        if (random.nextInt(4) == 0) {
            world.backOffs.put(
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
            inits[i] = random.nextBoolean() ? TestPods.container("i" + i) : TestPods.sidecar("i" + i);
        }
        var pod = TestPods.withInits(TestPods.pod(policy, mains), inits);
        return switch (random.nextInt(6)) {
            case 0 -> TestPods.deleted(pod, random.nextInt(30));
            case 1 -> TestPods.withPhase(pod, random.nextBoolean() ? "Succeeded" : "Failed");
            default -> pod;
        };
    }

    @Test
    void carryingAPlanOutLeavesNothingToPlan() {
        for (long seed = 0; seed < STATES; seed++) {
            var world = world(new SplittableRandom(seed));
            // A sidecar that has started lets what follows it start: a plan for each of them.
            for (int round = 0; round < 4; round++) {
                PodActionPlanner.plan(world.view()).steps().forEach(world::carryOut);
            }
            var left = PodActionPlanner.plan(world.view()).steps();
            if (world.objectDeleted) {
                assertThat(left).as("seed %d", seed).containsExactly(new PodAction.DeletePodObject());
            } else {
                assertThat(left).as("seed %d", seed).isEmpty();
            }
        }
    }

    @Test
    void nothingOfAPodThatEndedOrWasDeletedIsEverStarted() {
        for (long seed = 0; seed < STATES; seed++) {
            var world = world(new SplittableRandom(seed));
            if (!(world.view().lifetime() instanceof PodLifecycleState.Active)) {
                PodActionPlanner.plan(world.view()).steps().forEach(world::carryOut);
                assertThat(world.started).as("seed %d", seed).isEmpty();
                assertThat(world.view().observed().runsAnything()).as("seed %d", seed).isFalse();
            }
        }
    }

    @Test
    void aContainerRunsAtMostOnceAtATime() {
        for (long seed = 0; seed < STATES; seed++) {
            var world = world(new SplittableRandom(seed));
            for (int round = 0; round < 4; round++) {
                PodActionPlanner.plan(world.view()).steps().forEach(world::carryOut);
                var running =
                        world.view().observed().running().stream().map(c -> c.name()).toList();
                assertThat(running).as("seed %d", seed).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void noMainContainerRunsBeforeAllInitContainersHaveSucceeded() {
        for (long seed = 0; seed < STATES; seed++) {
            var world = new FakePodRuntime(pod(new SplittableRandom(seed)));
            for (int round = 0; round < 4; round++) {
                PodActionPlanner.plan(world.view()).steps().forEach(world::carryOut);
            }
            boolean waits =
                    world.pod.getSpec().getInitContainers().stream()
                            .anyMatch(init -> init.getRestartPolicy() == null);
            if (waits) {
                assertThat(world.started)
                        .as("seed %d", seed)
                        .noneMatch(name -> name.startsWith("m"));
            }
        }
    }
}
