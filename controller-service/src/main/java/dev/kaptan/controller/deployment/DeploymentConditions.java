package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;

/** Edits the conditions of a Deployment status that is being built. */
final class DeploymentConditions {
    private final DeploymentStatus status;
    private final String now;

    DeploymentConditions(DeploymentStatus status, Instant now) {
        this.status = status;
        this.now = ApiTimestamps.seconds(now);
    }

    static int count(@Nullable Integer number) {
        return number == null ? 0 : number;
    }

    @Nullable DeploymentCondition find(String type) {
        for (var condition : status.getConditions()) {
            if (condition.getType().equals(type)) {
                return condition;
            }
        }
        return null;
    }

    void remove(String type) {
        var kept = new ArrayList<>(status.getConditions());
        kept.removeIf(condition -> condition.getType().equals(type));
        status.setConditions(kept);
    }

    /** Sets a condition, unless it already has this status and reason. */
    void set(String type, String value, @Nullable String reason, @Nullable String message) {
        var current = find(type);
        boolean same =
                current != null
                        && value.equals(current.getStatus())
                        && reason != null
                        && reason.equals(current.getReason());
        if (!same) {
            renew(type, value, reason, message);
        }
    }

    /** Sets a condition and always refreshes its update time, to record progress. */
    void renew(String type, String value, @Nullable String reason, @Nullable String message) {
        var current = find(type);
        var since =
                current != null && value.equals(current.getStatus())
                        ? current.getLastTransitionTime()
                        : now;
        remove(type);
        status.getConditions()
                .add(new DeploymentCondition(since, now, message, reason, value, type));
    }
}
