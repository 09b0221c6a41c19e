package dev.kaptan.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;

class TerminationMetricsTest {
    @Test
    void countsEachTerminationOnce() {
        var registry = new SimpleMeterRegistry();
        var metrics = new TerminationMetrics(registry);
        var status =
                new ContainerStatusBuilder()
                        .withName("a")
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(139)
                        .withReason("Error")
                        .endTerminated()
                        .endState()
                        .build();
        var ended =
                new PodBuilder().withNewStatus().withContainerStatuses(status).endStatus().build();

        metrics.added(ended);
        metrics.updated(new Pod(), ended);
        metrics.updated(ended, ended);

        var counter =
                registry.get("kubelet.terminated.containers")
                        .tags("container_type", "container", "exit_code", "139", "reason", "Error")
                        .counter();
        assertThat(counter.count()).isEqualTo(1);
    }
}
