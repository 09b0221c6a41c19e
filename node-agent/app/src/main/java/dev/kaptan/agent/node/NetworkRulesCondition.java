package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The Node condition that exists only while the host's packet rules cannot be installed. It is not
 * {@code NetworkUnavailable}, whose taint would repel all Pods, even those that need no rules.
 */
public final class NetworkRulesCondition {

    /** The condition's type, and the reason of the warning Event. */
    public static final String TYPE = "NetworkRulesUnavailable";

    /** The prefix of the condition's message; the launcher searches the startup output for it. */
    private static final String SUMMARY =
            "Services do not work and NetworkPolicies are not enforced: ";

    /**
     * Used instead of a failure until the first attempt has finished; the status is then Unknown.
     */
    public static final String PENDING = "the rules have not been written yet";

    private NetworkRulesCondition() {}

    /**
     * Returns the condition without timestamps.
     *
     * @param failure why the rules are not installed, or {@link #PENDING}
     */
    static NodeCondition of(String failure) {
        var condition = new NodeConditionBuilder().withType(TYPE);
        return failure.equals(PENDING)
                ? condition
                        .withStatus("Unknown")
                        .withReason("RulesPending")
                        .withMessage(PENDING)
                        .build()
                : condition
                        .withStatus("True")
                        .withReason("RulesNotInstalled")
                        .withMessage(SUMMARY + failure)
                        .build();
    }

    /** Returns whether the condition's status is still Unknown. */
    public static boolean isPending(List<NodeCondition> conditions) {
        return conditions.stream()
                .anyMatch(
                        each -> TYPE.equals(each.getType()) && "Unknown".equals(each.getStatus()));
    }

    /** The condition's message; null unless the condition is True. */
    public static @Nullable String message(List<NodeCondition> conditions) {
        return conditions.stream()
                .filter(each -> TYPE.equals(each.getType()) && "True".equals(each.getStatus()))
                .findFirst()
                .map(NodeCondition::getMessage)
                .orElse(null);
    }
}
