package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.LostContainers;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.adapter.ImageReference;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.ContainerUser;
import io.fabric8.kubernetes.api.model.LinuxContainerUser;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Generates the status of each container of a Pod. */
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
        var instances = input.view().observed().instances(container.name());
        var latest = instances.isEmpty() ? null : instances.getFirst();
        var reported =
                latest == null || LostContainers.includes(latest)
                        ? reportedTermination(container)
                        : null;
        if (reported != null) {
            return reported;
        }
        var status =
                new ContainerStatusBuilder()
                        .withName(container.name())
                        .withImage(container.image())
                        .withImageID("")
                        .withVolumeMounts(VolumeMountStatusGenerator.of(container, latest))
                        .withRestartCount(0)
                        .withReady(ready(container, latest))
                        .withStarted(
                                container.role() == ContainerRole.EPHEMERAL
                                        ? null
                                        : started(container, latest))
                        .withState(states.currentState(container, latest))
                        .withLastState(lastState(container, instances));
        if (latest != null) {
            status.withImage(ImageReference.qualified(latest.imageReference()))
                    .withImageID(latest.imageId())
                    .withContainerID(states.id(latest))
                    .withRestartCount(latest.attempt())
                    .withUser(user(latest.user()));
        }
        if (container.role() != ContainerRole.EPHEMERAL) {
            addResources(status, container, latest);
        }
        return status.build();
    }

    /** Adds the allocated and the actual resources, which differ only during a resize. */
    private void addResources(
            ContainerStatusBuilder status, PodContainer container, @Nullable Container latest) {
        var given = ResizableResources.of(container);
        var size = latest == null ? null : input.view().resizing().sizes().get(latest.id());
        var stated = container.spec().getResources();
        status.withAllocatedResources(given.applyTo(stated).getRequests())
                .withResources(
                        (size == null || size.isEquivalentTo(given) ? given : size)
                                .applyTo(stated));
    }

    /**
     * Returns the final status of a container that the runtime does not have: one that it has lost,
     * for example in a reboot, or that a terminated Pod never created. Returns null while the Pod
     * is active.
     */
    private @Nullable ContainerStatus reportedTermination(PodContainer container) {
        if (input.view().lifetime() instanceof PodLifecycleState.Active) {
            return null;
        }
        return PodAccessors.status(input.view().pod(), container.name())
                .filter(each -> each.getState() != null)
                .filter(each ->
                        each.getState().getTerminated() != null
                                || (each.getContainerID() == null
                                        && PodAccessors.isTerminal(input.view().pod())))
                .orElse(null);
    }

    /**
     * Returns the container's {@code lastState}: the previous instance's exit, or the current
     * instance's exit if it is waiting to restart.
     */
    private ContainerState lastState(PodContainer container, List<Container> instances) {
        var ended =
                states.waitsAfterExit(container, instances)
                        ? instances
                        : instances.stream().skip(1).toList();
        boolean isInit =
                container.role() == ContainerRole.INIT || container.role() == ContainerRole.SIDECAR;
        return ended.stream()
                // The kubelet forgets a replaced sandbox's init containers, unless they completed.
                .filter(run ->
                        !isInit
                                || run.sandboxId().equals(instances.getFirst().sandboxId())
                                || container.role() == ContainerRole.INIT
                                        && ObservedPod.succeeded(run))
                .filter(run -> ObservedPod.exit(run) != null)
                .findFirst()
                .map(states::terminatedState)
                .orElseGet(ContainerState::new);
    }

    private boolean started(PodContainer container, @Nullable Container latest) {
        return ObservedPod.isRunning(latest)
                && (container.spec().getStartupProbe() == null
                        || input.view().health(latest).startup()
                                == ProbeResults.ProbeResult.SUCCESS);
    }

    private boolean ready(PodContainer container, @Nullable Container latest) {
        if (container.role() == ContainerRole.EPHEMERAL) {
            return false;
        }
        if (container.role() == ContainerRole.INIT) {
            return ObservedPod.succeeded(latest) && !input.view().restartsWithAll(latest);
        }
        if (!started(container, latest)) {
            return false;
        }
        var readiness = input.view().health(latest).readiness();
        return container.spec().getReadinessProbe() == null
                ? readiness != ProbeResults.ProbeResult.FAILURE
                : readiness == ProbeResults.ProbeResult.SUCCESS;
    }

    private static @Nullable ContainerUser user(Container.@Nullable User user) {
        return user == null
                ? null
                : new ContainerUser(
                        new LinuxContainerUser(user.gid(), user.supplementalGroups(), user.uid()));
    }
}
