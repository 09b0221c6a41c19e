package dev.kaptan.agent.node;

import dev.kaptan.runtime.RuntimeFeature;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** The Node condition that exists only while root is the only user that containers can have. */
public final class SingleUserCondition {
    public static final String TYPE = "SingleUserId";

    private SingleUserCondition() {}

    /** Returns the condition without timestamps, or null if containers can have any user. */
    static @Nullable NodeCondition of(Set<RuntimeFeature> features) {
        return features.contains(RuntimeFeature.USER_IDS)
                ? null
                : new NodeConditionBuilder()
                        .withType(TYPE)
                        .withStatus("True")
                        .withReason("NoSubordinateIds")
                        .withMessage(
                                "you have no subordinate IDs: only containers that run as root"
                                    + " start, and changes of user, group and owner have no effect"
                                    + " in them; kaptan doctor says how to get some")
                        .build();
    }
}
