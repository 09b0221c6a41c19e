package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The Node condition that exists only while the host's nftables rules cannot be installed. {@code
 * NetworkUnavailable} is not used, because its taint would also repel Pods that need no rules.
 */
public final class NetworkRulesCondition {

    /** The condition's type, and the reason of the warning Event. */
    public static final String TYPE = "NetworkRulesUnavailable";

    private NetworkRulesCondition() {}

    /** Returns the condition without timestamps. */
    static NodeCondition of(NetworkRulesProblem problem) {
        boolean pending = problem.equals(NetworkRulesProblem.PENDING);
        return new NodeConditionBuilder()
                .withType(TYPE)
                .withStatus(pending ? "Unknown" : "True")
                .withReason(pending ? "RulesPending" : "RulesNotInstalled")
                .withMessage(problem.message())
                .build();
    }

    /** Returns whether the condition's status is still Unknown. */
    public static boolean isPending(List<NodeCondition> conditions) {
        return conditions.stream()
                .anyMatch(
                        each -> TYPE.equals(each.getType()) && "Unknown".equals(each.getStatus()));
    }

    /** Returns the condition's message, or null unless its status is True. */
    public static @Nullable String message(List<NodeCondition> conditions) {
        return conditions.stream()
                .filter(each -> TYPE.equals(each.getType()) && "True".equals(each.getStatus()))
                .findFirst()
                .map(NodeCondition::getMessage)
                .orElse(null);
    }
}
