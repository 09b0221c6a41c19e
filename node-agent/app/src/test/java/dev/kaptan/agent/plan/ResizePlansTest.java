package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

/** Resizes of running containers (KEP-1287). */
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
        var world = new FakePodRuntime(TestPods.pod("Always", containers)).sandbox(0, true);
        for (var container : containers) {
            world.running(container.getName(), 0);
        }
        return world;
    }

    private static void had(FakePodRuntime world, int container, String size) {
        world.sizes.put(world.containers.get(container).id(), ResizableResources.parse(size));
    }

    @Test
    void resizesInPlaceAndThoseFirstThatGetLess() {
        var world = running(container("more", "2Gi"), container("less", "1Gi"));
        had(world, 0, "limits.memory=1Gi");
        had(world, 1, "limits.memory=2Gi");
        assertThat(PodActionPlanner.plan(world.view()).steps())
                .containsExactly(
                        new PodAction.ResizeContainer(world.containers.get(1)),
                        new PodAction.ResizeContainer(world.containers.get(0)));
    }

    @Test
    void leavesAContainerAloneWhoseSizeIsOnlyWrittenOtherwise() {
        var world = running(container("a", "1Gi"));
        had(world, 0, "limits.memory=1024Mi");
        assertThat(PodActionPlanner.plan(world.view()).steps()).isEmpty();
    }

    @Test
    void restartsAContainerThatWantsIt() {
        var wanted =
                new ContainerBuilder(container("a", "2Gi"))
                        .withResizePolicy()
                        .addNewResizePolicy("cpu", "NotRequired")
                        .addNewResizePolicy("memory", "RestartContainer")
                        .build();
        var world = running(wanted);
        had(world, 0, "limits.memory=1Gi");
        var steps = PodActionPlanner.plan(world.view()).steps();
        assertThat(steps).contains(new PodAction.StartContainer("a", 1));
        assertThat(steps)
                .filteredOn(PodAction.KillContainers.class::isInstance)
                .singleElement()
                .satisfies(step ->
                        assertThat(((PodAction.KillContainers) step).targets().getFirst().message())
                                .isEqualTo("Container a resize requires restart"));
        had(world, 0, "limits.memory=2Gi,limits.cpu=1");
        assertThat(PodActionPlanner.plan(world.view()).steps())
                .as("CPU changes in place")
                .containsExactly(new PodAction.ResizeContainer(world.containers.getFirst()));
    }
}
