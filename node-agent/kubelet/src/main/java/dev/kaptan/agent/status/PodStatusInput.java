package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.PodPlan;
import dev.kaptan.agent.plan.PodSnapshot;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The inputs for generating a Pod's status.
 *
 * @param plan what the agent does next
 * @param messages termination messages by container ID
 * @param hostIps the node's address in each IP family, the primary one first
 * @param runtimeName the scheme of container IDs
 * @param firstSeen when this agent began to watch the Pod
 * @param createdSandbox whether the plan has created its sandbox since the view was taken
 */
public record PodStatusInput(
        PodSnapshot view,
        PodPlan plan,
        Map<String, String> messages,
        List<String> hostIps,
        String runtimeName,
        Instant firstSeen,
        boolean createdSandbox) {

    public PodStatusInput {
        messages = Map.copyOf(messages);
    }

    /** Creates the input for a Pod that this agent has watched from its start. */
    public PodStatusInput(
            PodSnapshot view,
            PodPlan plan,
            Map<String, String> messages,
            List<String> hostIps,
            String runtimeName) {
        this(view, plan, messages, hostIps, runtimeName, Instant.MIN, false);
    }

    public PodStatusInput with(PodSnapshot other) {
        return new PodStatusInput(
                other, plan, messages, hostIps, runtimeName, firstSeen, createdSandbox);
    }

    public PodStatusInput withCreatedSandbox() {
        return new PodStatusInput(view, plan, messages, hostIps, runtimeName, firstSeen, true);
    }

    PodPlan.@Nullable BackedOffContainer backedOff(String container) {
        return plan.backedOff().stream()
                .filter(h -> h.container().equals(container))
                .findFirst()
                .orElse(null);
    }

    boolean startsNow(String container) {
        return plan.steps().stream()
                .anyMatch(step ->
                        step instanceof PodAction.StartContainer start
                                && start.container().equals(container));
    }

    /** Returns whether the Pod has a sandbox after the plan, and may run containers in it. */
    boolean continues() {
        var sandbox = view.observed().latestSandbox();
        return view.lifetime() instanceof PodLifecycleState.Active
                && (plan.steps().stream().anyMatch(PodAction.CreateSandbox.class::isInstance)
                        || (sandbox != null
                                && sandbox.running()
                                && plan.steps().stream()
                                        .noneMatch(PodAction.StopSandbox.class::isInstance)));
    }
}
