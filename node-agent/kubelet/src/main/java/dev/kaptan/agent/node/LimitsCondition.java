package dev.kaptan.agent.node;

import dev.kaptan.runtime.RuntimeFeature;

import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Set;

/** The Node condition that exists only while the host cannot enforce some limits of Pods. */
public final class LimitsCondition {

    public static final String TYPE = "LimitsNotEnforced";

    private LimitsCondition() {}

    /** Returns the condition without timestamps, or null if all limits are enforced. */
    static @Nullable NodeCondition of(Set<RuntimeFeature> features) {
        var message = describe(features);
        return message == null
                ? null
                : new NodeConditionBuilder()
                        .withType(TYPE)
                        .withStatus("True")
                        .withReason("CgroupsUnavailable")
                        .withMessage(message)
                        .build();
    }

    private static @Nullable String describe(Set<RuntimeFeature> features) {
        if (!features.contains(RuntimeFeature.CGROUPS)) {
            return "the host allows no cgroups: CPU and process limits are not enforced, memory"
                    + " limits only by eviction, and Pods have no metrics";
        }
        var missing = new ArrayList<String>();
        if (!features.contains(RuntimeFeature.CPU_QUOTA)) {
            missing.add("the host has no cpu controller: CPU limits are not enforced");
        }
        if (!features.contains(RuntimeFeature.MEMORY_LIMIT)) {
            missing.add(
                    "the host has no memory controller: memory limits are enforced only by"
                            + " eviction, and Pods have no metrics");
        }
        return missing.isEmpty() ? null : String.join("; ", missing);
    }
}
