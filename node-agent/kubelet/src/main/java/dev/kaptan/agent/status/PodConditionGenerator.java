package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.ResizeState;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Generates the Pod conditions that the kubelet owns, and preserves all others. */
final class PodConditionGenerator {
    static final String BY_KUBELET = "TerminationByKubelet";

    private static final String RESIZE_IN_PROGRESS = "PodResizeInProgress";
    private static final String RESTARTING = "AllContainersRestarting";
    private static final String DISRUPTION = "DisruptionTarget";
    private static final Set<String> OWNED =
            Set.of(
                    "PodReadyToStartContainers",
                    "Initialized",
                    "ContainersReady",
                    "Ready",
                    "PodScheduled",
                    ResizeState.PENDING_CONDITION,
                    RESIZE_IN_PROGRESS,
                    RESTARTING);

    private final PodStatusInput input;
    private final Pod pod;
    private final String phase;

    PodConditionGenerator(PodStatusInput input, String phase) {
        this.input = input;
        this.pod = input.view().pod();
        this.phase = phase;
    }

    List<PodCondition> of(List<ContainerStatus> inits, List<ContainerStatus> mains) {
        var containersReady = containersReady(inits, mains);
        var conditions = new ArrayList<PodCondition>();
        conditions.add(readyToStart());
        conditions.add(initialized(inits, mains));
        conditions.add(ready(containersReady));
        conditions.add(containersReady);
        conditions.add(met("PodScheduled"));
        addResizing(conditions);
        if (PodContainer.all(pod).stream().anyMatch(PodContainer::mayRestartAll)) {
            conditions.add(restarting());
        }
        if (input.view().lifetime() instanceof PodLifecycleState.Evicted(var why)
                && why.disruption()) {
            conditions.add(condition(DISRUPTION, "True", BY_KUBELET, why.message()));
        }
        var created = conditions.stream().map(PodCondition::getType).toList();
        existing()
                .filter(c -> !owns(c.getType()) && !created.contains(c.getType()))
                .forEach(conditions::add);
        return conditions;
    }

    /** Returns whether the stored status says that the Pod is initialized. */
    static boolean isInitialized(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(c -> c.getType().equals("Initialized") && isTrue(c));
    }

    static boolean owns(String type) {
        return OWNED.contains(type);
    }

    /** Adds the resize conditions only while a resize is pending or in progress (KEP-1287). */
    private void addResizing(List<PodCondition> conditions) {
        var resizing = input.view().resizing();
        if (resizing.pendingReason() != null) {
            conditions.add(
                    condition(
                            ResizeState.PENDING_CONDITION,
                            "True",
                            resizing.pendingReason(),
                            resizing.message()));
        }
        if (ResizeState.isInProgress(input.view())) {
            var reason = resizing.error() == null ? null : "Error";
            conditions.add(condition(RESIZE_IN_PROGRESS, "True", reason, resizing.error()));
        }
    }

    /** Returns the AllContainersRestarting condition (KEP-5532). */
    private PodCondition restarting() {
        if (input.view().restartsAll()) {
            return condition(
                    RESTARTING,
                    "True",
                    "RestartAllContainersStarted",
                    "container exited with restart policy rule");
        }
        var ended =
                phase.equals(PodPhaseCalculator.SUCCEEDED)
                        ? "PodCompleted"
                        : phase.equals(PodPhaseCalculator.FAILED) ? "PodFailed" : null;
        return condition(RESTARTING, "False", ended, null);
    }

    private PodCondition readyToStart() {
        var sandbox = input.view().observed().latestSandbox();
        if (input.createdSandbox() || (sandbox != null && hasNetwork(sandbox))) {
            return met("PodReadyToStartContainers");
        }
        var why =
                sandbox == null
                        ? "no pod sandbox exists"
                        : sandbox.running()
                                ? "pod sandbox has no IP address"
                                : "pod sandbox is not ready";
        return unmet("PodReadyToStartContainers", "PodSandboxNotReady", why);
    }

    private boolean hasNetwork(Sandbox sandbox) {
        return sandbox.running() && (PodAccessors.usesHostNetwork(pod) || sandbox.ip() != null);
    }

    private PodCondition initialized(List<ContainerStatus> statuses, List<ContainerStatus> mains) {
        var specs = PodContainer.initContainers(pod);
        var incomplete = new ArrayList<String>();
        for (int i = 0; i < specs.size(); i++) {
            var status = statuses.get(i);
            boolean through =
                    specs.get(i).role() == ContainerRole.SIDECAR
                            ? status.getStarted()
                            : status.getReady();
            if (!through || isInEarlierSandbox(status.getName())) {
                incomplete.add(status.getName());
            }
        }
        if (phase.equals(PodPhaseCalculator.SUCCEEDED)) {
            return condition("Initialized", "True", "PodCompleted", null);
        }
        // A sidecar that restarts, or a new sandbox, does not undo it.
        return incomplete.isEmpty()
                        || mains.stream().anyMatch(main -> main.getContainerID() != null)
                ? met("Initialized")
                : unmet(
                        "Initialized",
                        "ContainersNotInitialized",
                        "containers with incomplete status: " + list(incomplete));
    }

    /** Init containers run again in each sandbox. */
    private boolean isInEarlierSandbox(String container) {
        var observed = input.view().observed();
        var latest = observed.latest(container);
        var sandbox = observed.latestSandbox();
        return latest != null && sandbox != null && !latest.sandboxId().equals(sandbox.id());
    }

    private PodCondition containersReady(List<ContainerStatus> inits, List<ContainerStatus> mains) {
        if (phase.equals(PodPhaseCalculator.SUCCEEDED)) {
            return condition("ContainersReady", "False", "PodCompleted", null);
        }
        if (phase.equals(PodPhaseCalculator.FAILED)) {
            return condition("ContainersReady", "False", "PodFailed", null);
        }
        var unready =
                Stream.concat(sidecars(inits), mains.stream())
                        .filter(status -> !status.getReady())
                        .map(ContainerStatus::getName)
                        .toList();
        return unready.isEmpty()
                ? met("ContainersReady")
                : unmet(
                        "ContainersReady",
                        "ContainersNotReady",
                        "containers with unready status: " + list(unready));
    }

    private Stream<ContainerStatus> sidecars(List<ContainerStatus> inits) {
        var names =
                PodContainer.initContainers(pod).stream()
                        .filter(init -> init.role() == ContainerRole.SIDECAR)
                        .map(PodContainer::name)
                        .toList();
        return inits.stream().filter(status -> names.contains(status.getName()));
    }

    private PodCondition ready(PodCondition containersReady) {
        var closed =
                pod.getSpec().getReadinessGates().stream()
                        .map(gate -> gate.getConditionType())
                        .filter(type -> !isTrue(existing(type)))
                        .toList();
        if (closed.isEmpty() || !isTrue(containersReady)) {
            return condition(
                    "Ready",
                    containersReady.getStatus(),
                    containersReady.getReason(),
                    containersReady.getMessage());
        }
        var messages =
                closed.stream()
                        .map(type ->
                                existing(type) == null
                                        ? "corresponding condition of pod readiness gate \"%s\" does not exist."
                                                .formatted(type)
                                        : "the status of pod readiness gate \"%s\" is not \"True\", but %s"
                                                .formatted(
                                                        type,
                                                        Objects.requireNonNull(existing(type))
                                                                .getStatus()));
        return unmet("Ready", "ReadinessGatesNotReady", String.join(", ", messages.toList()));
    }

    private static boolean isTrue(@Nullable PodCondition condition) {
        return condition != null && condition.getStatus().equals("True");
    }

    private static String list(List<String> names) {
        return "[" + String.join(" ", names) + "]";
    }

    private PodCondition met(String type) {
        return condition(type, "True", null, null);
    }

    private PodCondition unmet(String type, String reason, String message) {
        return condition(type, "False", reason, message);
    }

    private PodCondition condition(
            String type, String status, @Nullable String reason, @Nullable String message) {
        var before = existing(type);
        var since =
                before != null && Objects.equals(before.getStatus(), status)
                        ? before.getLastTransitionTime()
                        : null;
        return new PodConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .withLastTransitionTime(
                        since == null
                                ? StatusTimestampFormatter.seconds(input.view().now())
                                : since)
                .build();
    }

    private @Nullable PodCondition existing(String type) {
        return existing().filter(c -> c.getType().equals(type)).findFirst().orElse(null);
    }

    private Stream<PodCondition> existing() {
        return pod.getStatus() == null ? Stream.of() : pod.getStatus().getConditions().stream();
    }
}
