package dev.kaptan.controller.devicetaint;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What a DeviceTaintRule evicts.
 *
 * @param pending the Pods that the rule has yet to evict, or would evict with the effect NoExecute
 * @param evicted the Pods that this controller has evicted since it started
 */
record EvictionProgress(long pending, int evicted) {

    private static final String TYPE = "EvictionInProgress";

    /**
     * Returns the rule with an updated EvictionInProgress condition, or null if it needs no update.
     */
    @Nullable DeviceTaintRule applyTo(DeviceTaintRule rule, Instant now) {
        var conditions =
                new ArrayList<>(
                        rule.getStatus() == null
                                ? List.<Condition>of()
                                : rule.getStatus().getConditions());
        Condition before =
                conditions.stream()
                        .filter(each -> TYPE.equals(each.getType()))
                        .findFirst()
                        .orElse(null);
        boolean evicts =
                DeviceTaintDeadline.NO_EXECUTE.equals(rule.getSpec().getTaint().getEffect());
        Condition next = evicts ? progress() : preview();
        next.setObservedGeneration(rule.getMetadata().getGeneration());
        next.setLastTransitionTime(
                before != null && before.getStatus().equals(next.getStatus())
                        ? before.getLastTransitionTime()
                        : ApiTimestamps.seconds(now));
        boolean sameSpec =
                before != null
                        && Objects.equals(
                                before.getObservedGeneration(), next.getObservedGeneration());
        // A preview is written once, and a result outlasts a restart of the controller.
        boolean nothingNew =
                !evicts
                        || (pending == 0
                                && evicted == 0
                                && before != null
                                && before.getStatus().equals("False"));
        if (sameSpec && (nothingNew || next.equals(before))) {
            return null;
        }
        conditions.remove(before);
        conditions.add(next);
        return rule.edit().withNewStatus().withConditions(conditions).endStatus().build();
    }

    private Condition progress() {
        String done = pods(evicted) + " evicted since starting the controller.";
        return pending > 0
                ? condition(
                        "True", "PodsPendingEviction", pods(pending) + " to be evicted. " + done)
                : condition("False", evicted > 0 ? "Completed" : "NotStarted", done);
    }

    private Condition preview() {
        return condition(
                "False",
                "NoEffect",
                pods(pending)
                        + " would be evicted if the effect was NoExecute. This information will not"
                        + " be updated again.");
    }

    private static String pods(long count) {
        return count + (count == 1 ? " pod" : " pods");
    }

    private static Condition condition(String status, String reason, String message) {
        return new ConditionBuilder()
                .withType(TYPE)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }
}
