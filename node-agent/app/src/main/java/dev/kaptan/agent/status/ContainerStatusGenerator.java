package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Makes the status of each container of a Pod. */
final class ContainerStatusGenerator {
    private final PodStatusInput input;
    private final ContainerStateGenerator states;

    ContainerStatusGenerator(PodStatusInput input) {
        this.input = input;
        this.states = new ContainerStateGenerator(input);
    }

    List<ContainerStatus> of(List<PodContainer> containers) {
        return containers.stream().map(this::of).toList();
    }

    private ContainerStatus of(PodContainer container) {
        var runs = input.view().observed().runs(container.name());
        var latest = runs.isEmpty() ? null : runs.getFirst();
        var told = latest == null ? toldEnd(container) : null;
        if (told != null) {
            return told;
        }
        var status =
                new ContainerStatusBuilder()
                        .withName(container.name())
                        .withImage(container.image())
                        .withImageID("")
                        .withRestartCount(0)
                        .withReady(ready(container, latest))
                        .withStarted(started(container, latest))
                        .withState(states.now(container, latest))
                        .withLastState(last(container, runs));
        if (latest != null) {
            status.withImageID(latest.imageId())
                    .withContainerID(ContainerStateGenerator.id(latest))
                    .withRestartCount(latest.attempt())
                    .withVolumeMounts(VolumeMountStatuses.of(container, latest));
        }
        if (container.role() == ContainerRole.MAIN || container.role() == ContainerRole.SIDECAR) {
            addSize(status, container, latest);
        }
        return status.build();
    }

    /** What it was given, and what it has: the same, unless it is about to be resized. */
    private void addSize(
            ContainerStatusBuilder status, PodContainer container, @Nullable Container latest) {
        var given = ResizableResources.of(container);
        var size = latest == null ? null : input.view().resizing().sizes().get(latest.id());
        var stated = container.spec().getResources();
        status.withAllocatedResources(given.in(stated).getRequests())
                .withResources((size == null || size.same(given) ? given : size).in(stated));
    }

    /**
     * The end of a container that the API knows and the engine has forgotten, as after a reboot;
     * null while the container may run again.
     */
    private @Nullable ContainerStatus toldEnd(PodContainer container) {
        if (input.view().lifetime() instanceof PodLifecycleState.Active) {
            return null;
        }
        return PodAccessors.status(input.view().pod(), container.name())
                .filter(each -> each.getState() != null && each.getState().getTerminated() != null)
                .orElse(null);
    }

    /** How the run before this one ended; while waiting for the next one, how this one did. */
    private ContainerState last(PodContainer container, List<Container> runs) {
        var ended = states.waitsAfterExit(container, runs) ? runs : runs.stream().skip(1).toList();
        return ended.stream()
                .filter(run -> ObservedPod.exit(run) != null)
                .findFirst()
                .map(states::ended)
                .orElseGet(ContainerState::new);
    }

    private boolean started(PodContainer container, @Nullable Container latest) {
        return ObservedPod.isRunning(latest)
                && (container.spec().getStartupProbe() == null
                        || input.view().health(latest).startup() == ProbeResults.ProbeResult.SUCCESS);
    }

    private boolean ready(PodContainer container, @Nullable Container latest) {
        if (container.role() == ContainerRole.EPHEMERAL) {
            return false;
        }
        if (container.role() == ContainerRole.INIT) {
            var exit = ObservedPod.exit(latest);
            return exit != null && exit.exitCode() == 0 && !input.view().beginsAnew(latest);
        }
        return started(container, latest)
                && (container.spec().getReadinessProbe() == null
                        || input.view().health(latest).readiness() == ProbeResults.ProbeResult.SUCCESS);
    }
}
