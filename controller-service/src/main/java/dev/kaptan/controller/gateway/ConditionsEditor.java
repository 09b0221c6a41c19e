package dev.kaptan.controller.gateway;

import dev.kaptan.routing.gateway.GatewayProblem;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Edits the conditions of one object, leaving those of other controllers unchanged. Not
 * thread-safe.
 */
final class ConditionsEditor {

    private final List<Condition> all;
    private final Long generation;
    private final String now;

    /**
     * Creates an editor for one object's conditions.
     *
     * @param before the current conditions; null or empty for none
     * @param generation the object's generation
     * @param now the current time in RFC 3339 format
     */
    ConditionsEditor(@Nullable List<Condition> before, Long generation, String now) {
        this.all = new ArrayList<>(before == null ? List.of() : before);
        this.generation = generation;
        this.now = now;
    }

    /**
     * Sets the condition to True if {@code problem} is null, and otherwise to False with the
     * problem's reason.
     */
    ConditionsEditor set(
            String type, String reason, String message, @Nullable GatewayProblem problem) {
        return problem == null
                ? put(type, "True", reason, message)
                : put(type, "False", problem.reason(), problem.message());
    }

    ConditionsEditor put(String type, String status, String reason, String message) {
        var built =
                new ConditionBuilder()
                        .withType(type)
                        .withStatus(status)
                        .withReason(reason)
                        .withMessage(message)
                        .withObservedGeneration(generation)
                        .withLastTransitionTime(now);
        for (int i = 0; i < all.size(); i++) {
            var before = all.get(i);
            if (before.getType().equals(type)) {
                if (before.getStatus().equals(status)) {
                    built.withLastTransitionTime(before.getLastTransitionTime());
                }
                all.set(i, built.build());
                return this;
            }
        }
        all.add(built.build());
        return this;
    }

    ConditionsEditor remove(String type) {
        all.removeIf(each -> each.getType().equals(type));
        return this;
    }

    List<Condition> all() {
        return List.copyOf(all);
    }
}
