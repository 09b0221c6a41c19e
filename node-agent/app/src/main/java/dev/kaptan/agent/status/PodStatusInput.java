package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.PodPlan;
import dev.kaptan.agent.plan.PodSnapshot;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * The inputs for generating a Pod's status.
 *
 * @param backedOff containers that are waiting for their backoff
 * @param messages termination messages by container ID
 * @param hostIp the node's address
 */
public record PodStatusInput(
        PodSnapshot view,
        List<PodPlan.BackedOffContainer> backedOff,
        Map<String, String> messages,
        String hostIp) {

    public PodStatusInput {
        backedOff = List.copyOf(backedOff);
        messages = Map.copyOf(messages);
    }

    PodPlan.@Nullable BackedOffContainer backedOff(String container) {
        return backedOff.stream()
                .filter(h -> h.container().equals(container))
                .findFirst()
                .orElse(null);
    }
}
