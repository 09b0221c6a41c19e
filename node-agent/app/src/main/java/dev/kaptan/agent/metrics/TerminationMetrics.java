package dev.kaptan.agent.metrics;

import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import java.util.List;
import java.util.Objects;

/**
 * Counts the containers whose status becomes terminated, as {@code
 * kubelet_terminated_containers_total}.
 */
record TerminationMetrics(MeterRegistry registry) implements InformerEventHandler<Pod> {
    @Override
    public void added(Pod pod) {}

    @Override
    public void updated(Pod before, Pod after) {
        PodStatus old = Objects.requireNonNullElseGet(before.getStatus(), PodStatus::new);
        PodStatus status = Objects.requireNonNullElseGet(after.getStatus(), PodStatus::new);
        count("init_container", old.getInitContainerStatuses(), status.getInitContainerStatuses());
        count("container", old.getContainerStatuses(), status.getContainerStatuses());
        count(
                "ephemeral_container",
                old.getEphemeralContainerStatuses(),
                status.getEphemeralContainerStatuses());
    }

    @Override
    public void deleted(Pod last) {}

    private void count(String type, List<ContainerStatus> before, List<ContainerStatus> after) {
        for (var container : after) {
            if (hasEnded(container)
                    && before.stream()
                            .noneMatch(old ->
                                    old.getName().equals(container.getName()) && hasEnded(old))) {
                var end = container.getState().getTerminated();
                Counter.builder("kubelet.terminated.containers")
                        .description("Containers that have terminated")
                        .tag("container_type", type)
                        .tag("exit_code", String.valueOf(end.getExitCode()))
                        .tag("reason", Objects.requireNonNullElse(end.getReason(), ""))
                        .register(registry)
                        .increment();
            }
        }
    }

    private static boolean hasEnded(ContainerStatus container) {
        return container.getState() != null && container.getState().getTerminated() != null;
    }
}
