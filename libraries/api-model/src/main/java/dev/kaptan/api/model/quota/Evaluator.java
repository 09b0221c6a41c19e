package dev.kaptan.api.model.quota;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;

/** How the objects of one resource count towards quotas; upstream's {@code quota.Evaluator}. */
public sealed interface Evaluator
        permits PodEvaluator, ServiceEvaluator, ClaimEvaluator, DeviceEvaluator, Counter {

    /**
     * @param group empty for the core group
     */
    static Evaluator of(String group, String plural) {
        return switch (group.isEmpty() ? plural : plural + "." + group) {
            case "pods" -> new PodEvaluator();
            case "services" -> new ServiceEvaluator();
            case "persistentvolumeclaims" -> new ClaimEvaluator();
            case "resourceclaims.resource.k8s.io" -> new DeviceEvaluator();
            default -> Counter.of(group, plural);
        };
    }

    /** Whether an amount that a quota limits is one of this resource. */
    boolean measures(String amount);

    /** What an object uses now, of all that can be limited. */
    Amounts usage(ObjectNode object, Instant now);

    /** Whether an update may change what the object uses. */
    boolean changes(ObjectNode object, ObjectNode old);

    default boolean isIn(Scope scope, ObjectNode object) {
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
