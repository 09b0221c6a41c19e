package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/**
 * The strategy for PriorityClasses. The highest values and the prefix {@code system-} are reserved
 * for the two built-in classes.
 */
public final class PriorityClassStrategy extends GenerationStrategy {
    private static final long MAX_USER_PRIORITY = 1_000_000_000;
    private static final Map<String, Long> SYSTEM_CLASSES =
            Map.of(
                    "system-cluster-critical",
                    2_000_000_000L,
                    "system-node-critical",
                    2_000_001_000L);

    /** As upstream, the generation stays 1. */
    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {}

    @Override
    public void validateCreate(Field priorityClass) {

        Field name = priorityClass.get("metadata", "name");
        Field value = priorityClass.get("value");
        priorityClass.get("preemptionPolicy").require();
        if (!name.text().startsWith("system-")) {
            if (value.number() > MAX_USER_PRIORITY) {
                value.forbidden(
                        "maximum allowed value of a user defined priority is " + MAX_USER_PRIORITY);
            }
        } else if (!Long.valueOf(value.number()).equals(SYSTEM_CLASSES.get(name.text()))
                || priorityClass.get("globalDefault").flag()) {
            name.forbidden(
                    "priority class names with 'system-' prefix are reserved for system use only"
                            + (SYSTEM_CLASSES.containsKey(name.text())
                                    ? ""
                                    : ". error: "
                                            + name.text()
                                            + " is not a known system priority class"));
        }
    }

    @Override
    public void validateUpdate(Field object, Field old) {
        object.get("value")
                .forbiddenIf(
                        object.get("value").differsFrom(old.get("value")),
                        "may not be changed in an update.");
        object.get("preemptionPolicy").requireUnchanged(old.get("preemptionPolicy"));
    }
}
