package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.ContainerStartFailure;
import dev.kaptan.agent.plan.LostContainers;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.PodPlan;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState.Exited;
import dev.kaptan.runtime.ContainerState.Running;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the waiting, running or terminated state of a container, with upstream's reasons and
 * messages.
 */
final class ContainerStateGenerator {

    /** The limit on termination messages, of which each container has an equal share. */
    private static final int MAX_MESSAGE_BYTES_OF_POD = 12 * 1024;

    private final PodStatusInput input;

    ContainerStateGenerator(PodStatusInput input) {
        this.input = input;
    }

    String id(Container container) {
        return input.runtimeName() + "://" + container.id();
    }

    ContainerState currentState(PodContainer container, @Nullable Container latest) {
        if (latest != null && staysTerminated(container, latest)) {
            return terminatedState(latest);
        }
        var held = input.backedOff(container.name());
        if (held != null) {
            return backoffState(container, held);
        }
        if (latest != null && latest.state() instanceof Running(var startedAt)) {
            return new ContainerStateBuilder()
                    .withNewRunning()
                    .withStartedAt(StatusTimestampFormatter.seconds(startedAt))
                    .endRunning()
                    .build();
        }
        if (input.view().restartsWithAll(latest)) {
            return input.view().restartsAll()
                    ? waiting(
                            "RestartingAllContainers",
                            "The container is removed because RestartAllContainers in place")
                    : notStarted(container);
        }
        if (latest != null && latest.state() instanceof Exited) {
            var reported = waitingUntilStarted(container, latest);
            return reported == null ? terminatedState(latest) : reported;
        }
        return terminatedUnobserved() && couldHaveRun(container)
                ? unknown()
                : notStarted(container);
    }

    /**
     * Returns whether an exited container is waiting to restart. Its status then shows Waiting,
     * with the exit in {@code lastState}.
     */
    boolean waitsAfterExit(PodContainer container, List<Container> instances) {
        return !instances.isEmpty()
                && ObservedPod.exit(instances.getFirst()) != null
                && !staysTerminated(container, instances.getFirst())
                && (input.backedOff(container.name()) != null
                        || input.view().restartsWithAll(instances.getFirst())
                        || waitingUntilStarted(container, instances.getFirst()) != null);
    }

    /**
     * Returns whether an exit is shown instead of the wait that follows it. As upstream, each exit
     * is shown before its backoff, and that of a sidecar with the code 0 until the restart.
     */
    private boolean staysTerminated(PodContainer container, Container latest) {
        if (!(latest.state() instanceof Exited exit)
                || input.view().restartsWithAll(latest)
                || awaitsNewSandbox(container, latest)) {
            return false;
        }
        if (container.role() == ContainerRole.SIDECAR && exit.exitCode() == 0) {
            return true;
        }
        return !input.view().failures().containsKey(container.name())
                && PodAccessors.status(input.view().pod(), container.name())
                        .filter(status ->
                                id(latest).equals(status.getContainerID())
                                        && status.getState() != null
                                        && status.getState().getRunning() == null)
                        .isEmpty();
    }

    /**
     * Returns the Waiting state of an exited container that is about to restart, or null if it has
     * none. It stays until the next instance exists, so that the status never returns to an earlier
     * exit.
     */
    private @Nullable ContainerState waitingUntilStarted(PodContainer container, Container exited) {
        var failure = input.view().failures().get(container.name());
        if (failure != null
                && input.startsNow(container.name())
                && !failure.showsBackOff(input.view().now())) {
            return waiting(failure.reason(), failure.message());
        }
        if (awaitsNewSandbox(container, exited)) {
            return notStarted(container);
        }
        return PodAccessors.status(input.view().pod(), container.name())
                .filter(status ->
                        input.startsNow(container.name())
                                && id(exited).equals(status.getContainerID()))
                .map(ContainerStatus::getState)
                .filter(state ->
                        state.getWaiting() != null
                                && "CrashLoopBackOff".equals(state.getWaiting().getReason()))
                .orElse(null);
    }

    /**
     * Returns whether a container has ended together with its sandbox while the node was stopped,
     * and will run again. That is no failure of its own.
     */
    private boolean awaitsNewSandbox(PodContainer container, Container latest) {
        var view = input.view();
        var exit = ObservedPod.exit(latest);
        return exit != null
                && exit.finishedAt().isBefore(input.firstSeen())
                && view.observed().sandboxes().stream()
                        .anyMatch(each -> each.id().equals(latest.sandboxId()) && !each.running())
                && (input.startsNow(container.name())
                        || (container.role() == ContainerRole.MAIN
                                && container.restartsAfter(exit.exitCode())
                                && input.continues()));
    }

    ContainerState terminatedState(Container container) {
        var exit = (Exited) container.state();
        return new ContainerStateBuilder()
                .withNewTerminated()
                .withContainerID(id(container))
                .withExitCode(exit.exitCode())
                .withSignal(exit.signal())
                .withReason(reason(exit))
                .withMessage(message(container, exit))
                .withStartedAt(StatusTimestampFormatter.seconds(exit.startedAt()))
                .withFinishedAt(StatusTimestampFormatter.seconds(exit.finishedAt()))
                .endTerminated()
                .build();
    }

    private static String reason(Exited exit) {
        return switch (exit.cause()) {
            case OUT_OF_MEMORY -> "OOMKilled";
            case START_FAILED -> "StartError";
            case LOST -> "ContainerStatusUnknown";
            case EXITED -> exit.exitCode() == 0 ? "Completed" : "Error";
        };
    }

    private @Nullable String message(Container container, Exited exit) {
        var message =
                Stream.of(exit.message(), input.messages().getOrDefault(container.id(), ""))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(": "))
                        .getBytes(StandardCharsets.UTF_8);
        var spec = input.view().pod().getSpec();
        int containers =
                spec.getInitContainers().size()
                        + spec.getContainers().size()
                        + spec.getEphemeralContainers().size();
        int length = Math.min(message.length, MAX_MESSAGE_BYTES_OF_POD / containers);
        return length == 0 ? null : new String(message, 0, length, StandardCharsets.UTF_8);
    }

    private ContainerState backoffState(PodContainer container, PodPlan.BackedOffContainer held) {
        var failure = input.view().failures().get(container.name());
        if (failure == null
                || (failure.leftExitedContainer() && failure.showsBackOff(input.view().now()))) {
            return waiting(
                    "CrashLoopBackOff",
                    "back-off %s restarting failed container=%s pod=%s"
                            .formatted(
                                    GoDuration.format(held.backOff().delay()),
                                    container.name(),
                                    PodAccessors.format(input.view().pod())));
        }
        return failure.showsBackOff(input.view().now())
                ? waiting("ImagePullBackOff", pullBackOff(failure))
                : waiting(failure.reason(), failure.message());
    }

    private static String pullBackOff(ContainerStartFailure failure) {
        return "Back-off pulling image \"%s\": %s: %s"
                .formatted(failure.image(), failure.reason(), failure.message());
    }

    private ContainerState notStarted(PodContainer container) {
        boolean isInit =
                container.role() == ContainerRole.INIT || container.role() == ContainerRole.SIDECAR;
        boolean afterInit = !isInit && !input.view().pod().getSpec().getInitContainers().isEmpty();
        return waiting(afterInit || isInit ? "PodInitializing" : "ContainerCreating", null);
    }

    /** Returns whether the Pod is no longer active and nothing of it is still running. */
    private boolean terminatedUnobserved() {
        return !(input.view().lifetime() instanceof PodLifecycleState.Active)
                && !input.view().observed().runsAnything();
    }

    /**
     * Returns whether a container without an instance could have run, by what the status showed
     * before the Pod terminated: it had an instance, or it was the next to start.
     */
    private boolean couldHaveRun(PodContainer container) {
        var pod = input.view().pod();
        var inits = PodContainer.initContainers(pod);
        if (PodAccessors.status(pod, container.name())
                .map(ContainerStatus::getContainerID)
                .isPresent()) {
            return true;
        }
        return switch (container.role()) {
            case INIT, SIDECAR -> inits.getFirst().name().equals(container.name());
            case MAIN -> inits.isEmpty() || PodConditionGenerator.isInitialized(pod);
            case EPHEMERAL -> false;
        };
    }

    private static ContainerState unknown() {
        return new ContainerStateBuilder()
                .withNewTerminated()
                .withExitCode(LostContainers.KILLED)
                .withReason("ContainerStatusUnknown")
                .withMessage("The container could not be located when the pod was terminated")
                .endTerminated()
                .build();
    }

    private static ContainerState waiting(String reason, @Nullable String message) {
        return new ContainerStateBuilder()
                .withNewWaiting()
                .withReason(reason)
                .withMessage(message)
                .endWaiting()
                .build();
    }
}
