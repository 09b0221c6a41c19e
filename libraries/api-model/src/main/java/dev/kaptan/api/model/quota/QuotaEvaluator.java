package dev.kaptan.api.model.quota;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;

/** How the objects of one resource count towards quotas; upstream's {@code quota.Evaluator}. */
public sealed interface QuotaEvaluator
        permits PodQuotaEvaluator, ServiceQuotaEvaluator, PvcQuotaEvaluator, ResourceClaimQuotaEvaluator, ObjectCountEvaluator {

    /**
     * @param group empty for the core group
     */
    static QuotaEvaluator of(String group, String plural) {
        return switch (group.isEmpty() ? plural : plural + "." + group) {
            case "pods" -> new PodQuotaEvaluator();
            case "services" -> new ServiceQuotaEvaluator();
            case "persistentvolumeclaims" -> new PvcQuotaEvaluator();
            case "resourceclaims.resource.k8s.io" -> new ResourceClaimQuotaEvaluator();
            default -> ObjectCountEvaluator.of(group, plural);
        };
    }

    /** Whether an amount that a quota limits is one of this resource. */
    boolean measures(String amount);

    /** What an object uses now, of all that can be limited. */
    ResourceAmounts usage(ObjectNode object, Instant now);

    /** Whether an update may change what the object uses. */
    boolean changes(ObjectNode object, ObjectNode old);

    default boolean isIn(QuotaScope scope, ObjectNode object) {
        return false;
    }

    /**
     * What the object leaves open although a quota limits it, in upstream's words; empty where
     * nothing is missing.
     */
    default String missing(Set<String> limited, ObjectNode object) {
        return "";
    }
}
