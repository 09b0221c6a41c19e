package dev.kaptan.api.model.quota;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;

/**
 * Counts the objects of a resource that has no dedicated quota evaluator.
 *
 * @param names the quota resource names to count under, such as {@code count/secrets}
 */
record ObjectCountEvaluator(Set<String> names) implements QuotaEvaluator {

    private static final String PREFIX = "count/";

    /** Resources that a quota can also limit without the {@code count/} prefix. */
    private static final Set<String> LEGACY_RESOURCES =
            Set.of("configmaps", "replicationcontrollers", "resourcequotas", "secrets");

    static ObjectCountEvaluator of(String group, String plural) {
        String name = PREFIX + plural + (group.isEmpty() ? "" : "." + group);
        return new ObjectCountEvaluator(
                group.isEmpty() && LEGACY_RESOURCES.contains(plural)
                        ? Set.of(name, plural)
                        : Set.of(name));
    }

    @Override
    public boolean matchesResource(String amount) {
        return names.contains(amount);
    }

    @Override
    public ResourceAmounts usage(ObjectNode object, Instant now) {
        return ResourceAmounts.one(names.toArray(String[]::new));
    }

    @Override
    public boolean mayChangeUsage(ObjectNode object, ObjectNode old) {
        return false;
    }
}
