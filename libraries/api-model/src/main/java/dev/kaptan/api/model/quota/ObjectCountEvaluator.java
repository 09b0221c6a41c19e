package dev.kaptan.api.model.quota;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;

/**
 * Counts objects of a resource that has no measure of its own.
 *
 * @param names of the amounts that are their number
 */
record ObjectCountEvaluator(Set<String> names) implements QuotaEvaluator {

    private static final String PREFIX = "count/";

    /** What could be limited by its plain name before there was {@code count/}. */
    private static final Set<String> OLD =
            Set.of("configmaps", "replicationcontrollers", "resourcequotas", "secrets");

    static ObjectCountEvaluator of(String group, String plural) {
        String name = PREFIX + plural + (group.isEmpty() ? "" : "." + group);
        return new ObjectCountEvaluator(
                group.isEmpty() && OLD.contains(plural) ? Set.of(name, plural) : Set.of(name));
    }

    @Override
    public boolean measures(String amount) {
        return names.contains(amount);
    }

    @Override
    public ResourceAmounts usage(ObjectNode object, Instant now) {
        return ResourceAmounts.one(names.toArray(String[]::new));
    }

    @Override
    public boolean changes(ObjectNode object, ObjectNode old) {
        return false;
    }
}
