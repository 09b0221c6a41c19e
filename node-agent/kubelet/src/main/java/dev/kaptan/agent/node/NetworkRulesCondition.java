package dev.kaptan.agent.node;

import dev.kaptan.network.proxy.HostFirewall;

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

    /** The prefix of the condition's message. */
    private static final String SUMMARY =
            "Services do not work and NetworkPolicies are not enforced: ";

    /** The start of a failure in spite of which Services work. */
    public static final String RELAYED =
            "NetworkPolicies are not enforced, and Services hide the addresses of their clients: ";

    /**
     * The failure text used until the first attempt to install the rules has finished. The
     * condition's status is then Unknown.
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
                        .withMessage(
                                failure.startsWith(HostFirewall.BLOCKED)
                                                || failure.startsWith(RELAYED)
                                        ? failure
                                        : SUMMARY + failure)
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
