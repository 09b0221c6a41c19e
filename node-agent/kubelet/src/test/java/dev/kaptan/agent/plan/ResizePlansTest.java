package dev.kaptan.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

/** Tests in-place resizes of running containers (KEP-1287). */
class ResizePlansTest {

    private static Container container(String name, String memory) {
        return new ContainerBuilder(TestPods.container(name))
                .withNewResources()
                .addToLimits("memory", new Quantity(memory))
                .endResources()
                .addNewResizePolicy("cpu", "NotRequired")
                .addNewResizePolicy("memory", "NotRequired")
                .build();
    }

    private static FakePodRuntime running(Container... containers) {
        var podRuntime = new FakePodRuntime(TestPods.pod("Always", containers)).sandbox(0, true);
        for (var container : containers) {
            podRuntime.running(container.getName(), 0);
        }
        return podRuntime;
    }

    private static void setCurrentSize(FakePodRuntime podRuntime, int container, String size) {
        podRuntime.sizes.put(
                podRuntime.containers.get(container).id(), ResizableResources.parse(size));
    }

    @Test
    void resizesInPlaceWithDecreasesFirst() {
        var podRuntime = running(container("more", "2Gi"), container("less", "1Gi"));
        setCurrentSize(podRuntime, 0, "limits.memory=1Gi");
        setCurrentSize(podRuntime, 1, "limits.memory=2Gi");
        assertThat(PodActionPlanner.plan(podRuntime.view()).steps())
                .containsExactly(
                        new PodAction.ResizeContainer(podRuntime.containers.get(1)),
                        new PodAction.ResizeContainer(podRuntime.containers.get(0)));
    }

    @Test
    void resizesARunningInitContainer() {
        var pod =
                TestPods.withInits(
                        TestPods.pod("Always", container("a", "1Gi")), container("init", "2Gi"));
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true);
        podRuntime.running("init", 0);
        setCurrentSize(podRuntime, 0, "limits.memory=1Gi");

        assertThat(PodActionPlanner.plan(podRuntime.view()).steps())
                .containsExactly(new PodAction.ResizeContainer(podRuntime.containers.getFirst()));
    }

    @Test
    void ignoresEqualQuantitiesInAnotherNotation() {
        var podRuntime = running(container("a", "1Gi"));
        setCurrentSize(podRuntime, 0, "limits.memory=1024Mi");
        assertThat(PodActionPlanner.plan(podRuntime.view()).steps()).isEmpty();
    }

    @Test
    void restartsAContainerWhoseResizePolicyRequiresIt() {
        var desired =
                new ContainerBuilder(container("a", "2Gi"))
                        .withResizePolicy()
                        .addNewResizePolicy("cpu", "NotRequired")
                        .addNewResizePolicy("memory", "RestartContainer")
                        .build();
        var podRuntime = running(desired);
        setCurrentSize(podRuntime, 0, "limits.memory=1Gi");
        var steps = PodActionPlanner.plan(podRuntime.view()).steps();
        assertThat(steps).contains(new PodAction.StartContainer("a", 1, 0));
        assertThat(steps)
                .filteredOn(PodAction.KillContainers.class::isInstance)
                .singleElement()
                .satisfies(podAction ->
                        assertThat(
                                        ((PodAction.KillContainers) podAction)
                                                .targets()
                                                .getFirst()
                                                .message())
                                .isEqualTo("Container a resize requires restart"));
        setCurrentSize(podRuntime, 0, "limits.memory=2Gi,limits.cpu=1");
        assertThat(PodActionPlanner.plan(podRuntime.view()).steps())
                .as("CPU changes in place")
                .containsExactly(new PodAction.ResizeContainer(podRuntime.containers.getFirst()));
    }
}
