package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.NodeCondition;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The condition that a Node has only while its host's packet rules cannot be installed. It is not
 * {@code NetworkUnavailable}, whose taint would keep all Pods away, also those that need no rules.
 */
public final class NetworkRulesCondition {

    /** The condition's type, and the reason of the warning Event. */
    public static final String TYPE = "NetworkRulesUnavailable";

    /** How the condition's message begins; the launcher looks for it in the output of a start. */
    static final String SUMMARY = "Services do not work and NetworkPolicies are not enforced: ";

    private NetworkRulesCondition() {}

    /** The condition's message; null if the Node does not have the condition. */
    public static @Nullable String message(List<NodeCondition> conditions) {
        return conditions.stream()
                .filter(each -> TYPE.equals(each.getType()) && "True".equals(each.getStatus()))
                .findFirst()
                .map(NodeCondition::getMessage)
                .orElse(null);
    }
}
