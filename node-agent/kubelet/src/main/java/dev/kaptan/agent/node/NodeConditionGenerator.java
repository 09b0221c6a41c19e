package dev.kaptan.agent.node;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the Node conditions that the kubelet owns, with its messages, and preserves all others.
 */
final class NodeConditionGenerator {
    private static final Set<String> OWNED =
            Set.of(
                    "MemoryPressure",
                    "DiskPressure",
                    "PIDPressure",
                    "Ready",
                    NetworkRulesCondition.TYPE,
                    LimitsCondition.TYPE,
                    SingleUserCondition.TYPE);

    private NodeConditionGenerator() {}

    static List<NodeCondition> of(ObservedNode observed, List<NodeCondition> before, Instant now) {
        var conditions = new ArrayList<NodeCondition>();
        before.stream().filter(c -> !OWNED.contains(c.getType())).forEach(conditions::add);
        conditions.add(memory(observed));
        conditions.add(disk(observed));
        conditions.add(processes(observed));
        if (observed.rulesFailure() != null) {
            conditions.add(NetworkRulesCondition.of(observed.rulesFailure()));
        }
        if (observed.runtime() != null) {
            var features = observed.runtime().features();
            Stream.of(LimitsCondition.of(features), SingleUserCondition.of(features))
                    .filter(Objects::nonNull)
                    .forEach(conditions::add);
        }
        conditions.add(ready(observed));
        conditions.forEach(condition -> setTimestamps(condition, before, now));
        return conditions;
    }

    private static NodeCondition memory(ObservedNode observed) {
        return observed.pressures().contains(PressureCondition.MEMORY_PRESSURE)
                ? condition(
                        "MemoryPressure",
                        true,
                        "KubeletHasInsufficientMemory",
                        "kubelet has insufficient memory available")
                : condition(
                        "MemoryPressure",
                        false,
                        "KubeletHasSufficientMemory",
                        "kubelet has sufficient memory available");
    }

    private static NodeCondition disk(ObservedNode observed) {
        return observed.pressures().contains(PressureCondition.DISK_PRESSURE)
                ? condition(
                        "DiskPressure", true, "KubeletHasDiskPressure", "kubelet has disk pressure")
                : condition(
                        "DiskPressure",
                        false,
                        "KubeletHasNoDiskPressure",
                        "kubelet has no disk pressure");
    }

    private static NodeCondition processes(ObservedNode observed) {
        return observed.pressures().contains(PressureCondition.PID_PRESSURE)
                ? condition(
                        "PIDPressure",
                        true,
                        "KubeletHasInsufficientPID",
                        "kubelet has insufficient PID available")
                : condition(
                        "PIDPressure",
                        false,
                        "KubeletHasSufficientPID",
                        "kubelet has sufficient PID available");
    }

    private static NodeCondition ready(ObservedNode observed) {
        return observed.failure() == null
                ? condition("Ready", true, "KubeletReady", "kubelet is posting ready status")
                : condition("Ready", false, "KubeletNotReady", observed.failure());
    }

    private static NodeCondition condition(
            String type, boolean status, String reason, String message) {
        return new NodeConditionBuilder()
                .withType(type)
                .withStatus(status ? "True" : "False")
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    private static void setTimestamps(
            NodeCondition condition, List<NodeCondition> before, Instant now) {
        if (!OWNED.contains(condition.getType())) {
            return;
        }
        var time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        condition.setLastHeartbeatTime(time);
        condition.setLastTransitionTime(
                before.stream()
                        .filter(old -> old.getType().equals(condition.getType()))
                        .filter(old -> old.getStatus().equals(condition.getStatus()))
                        .map(NodeCondition::getLastTransitionTime)
                        .findFirst()
                        .orElse(time));
    }
}
