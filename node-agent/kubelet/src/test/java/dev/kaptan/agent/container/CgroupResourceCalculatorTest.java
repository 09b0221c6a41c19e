package dev.kaptan.agent.container;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ContainerResources;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;

import org.junit.jupiter.api.Test;

import java.util.Map;

class CgroupResourceCalculatorTest {
    private static final long NODE = 4L << 30;

    private static ContainerResources of(
            Map<String, Quantity> requests, Map<String, Quantity> limits) {
        var pod =
                pod(
                        "Always",
                        new ContainerBuilder(container("a"))
                                .withResources(
                                        new ResourceRequirementsBuilder()
                                                .withRequests(requests)
                                                .withLimits(limits)
                                                .build())
                                .build());
        return CgroupResourceCalculator.of(pod, PodContainer.mainContainers(pod).getFirst(), NODE);
    }

    @Test
    void usesTheMinimumWhenNothingIsRequested() {
        assertThat(of(Map.of(), Map.of())).isEqualTo(ContainerResources.bestEffort());
    }

    @Test
    void convertsRequestsToSharesAndLimitsToCaps() {
        var resources =
                of(
                        Map.of("cpu", new Quantity("250m"), "memory", new Quantity("1Gi")),
                        Map.of("cpu", new Quantity("1500m"), "memory", new Quantity("2Gi")));
        assertThat(resources)
                .isEqualTo(new ContainerResources(256, 150_000, 100_000, 2L << 30, 750));
    }

    @Test
    void aGuaranteedContainerIsKilledLastAndATinyLimitStillRuns() {
        var limits = Map.of("cpu", new Quantity("1m"), "memory", new Quantity("64Mi"));
        assertThat(of(limits, limits))
                .isEqualTo(new ContainerResources(2, 1_000, 100_000, 64L << 20, -997));
    }
}
