package dev.kaptan.api.model.quota;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;

/**
 * Computes how the objects of one resource count towards quotas, like upstream's {@code
 * quota.Evaluator}.
 */
public sealed interface QuotaEvaluator
        permits PodQuotaEvaluator,
                ServiceQuotaEvaluator,
                PvcQuotaEvaluator,
                ResourceClaimQuotaEvaluator,
                ObjectCountEvaluator {

    /** Returns the evaluator for a resource. The core group is the empty string. */
    static QuotaEvaluator of(String group, String plural, ClaimSurroundings objects) {
        return switch (group.isEmpty() ? plural : plural + "." + group) {
            case "pods" -> new PodQuotaEvaluator();
            case "services" -> new ServiceQuotaEvaluator();
            case "persistentvolumeclaims" -> new PvcQuotaEvaluator();
            case "resourceclaims.resource.k8s.io" ->
                    new ResourceClaimQuotaEvaluator(new ExtendedResourceUsage(objects));
            default -> counting(group, plural);
        };
    }

    /** Returns an evaluator that only counts objects, for which their metadata is enough. */
    static QuotaEvaluator counting(String group, String plural) {
        return ObjectCountEvaluator.of(group, plural);
    }

    /** Returns whether this evaluator measures the given quota resource name. */
    boolean matchesResource(String amount);

    /** Returns the object's current usage of all resources that a quota can limit. */
    ResourceAmounts usage(ObjectNode object, Instant now);

    /** Returns whether an update may change the object's usage. */
    boolean mayChangeUsage(ObjectNode object, ObjectNode old);

    default boolean matchesScope(QuotaScope scope, ObjectNode object) {
        return false;
    }

    /**
     * Returns an error message if the object does not specify a resource that the quota limits, or
     * else an empty string.
     */
    default String missingResourcesError(Set<String> limited, ObjectNode object) {
        return "";
    }
}
