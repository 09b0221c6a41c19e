package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The usage that a request would add to a quota. The result depends only on the quota's state. */
record RequestQuotaCharge(AdmissionRequest request, QuotaEvaluator evaluator, Instant now)
        implements QuotaUsageChange {

    /**
     * Returns the quota with the request's usage added.
     *
     * @throws ApiException Forbidden with upstream's message if the quota does not allow the
     *     request
     */
    @Override
    public QuotaState applyTo(QuotaState quota) {
        ObjectNode object = request.requireObject();
        if (!quota.matches(evaluator, object)) {
            return quota;
        }
        Set<String> limited =
                quota.hard().names().stream()
                        .filter(evaluator::matchesResource)
                        .collect(Collectors.toCollection(TreeSet::new));
        String missing = evaluator.missingResourcesError(limited, object);
        if (!missing.isEmpty()) {
            throw request.forbidden("failed quota: %s: %s".formatted(quota.name(), missing));
        }
        if (!quota.used().names().containsAll(limited)) {
            limited.removeAll(quota.used().names());
            throw request.forbidden(
                    "status unknown for quota: %s, resources: %s"
                            .formatted(quota.name(), String.join(",", limited)));
        }
        return charged(quota, usage(quota, object).filter(limited::contains).withoutZeros());
    }

    /** Returns the full usage of a new object, or the increase for an updated one. */
    private ResourceAmounts usage(QuotaState quota, ObjectNode object) {
        ResourceAmounts usage = evaluator.usage(object, now);
        ObjectNode old = request.oldObject();
        return old != null && quota.matches(evaluator, old)
                ? usage.minus(evaluator.usage(old, now))
                : usage;
    }

    private QuotaState charged(QuotaState quota, ResourceAmounts requested) {
        ResourceAmounts after = quota.used().plus(requested);
        Set<String> exceeded = after.filter(requested.names()::contains).exceeding(quota.hard());
        if (!exceeded.isEmpty()) {
            throw request.forbidden(
                    "exceeded quota: %s, requested: %s, used: %s, limited: %s"
                            .formatted(
                                    quota.name(),
                                    requested.filter(exceeded::contains),
                                    quota.used().filter(exceeded::contains),
                                    quota.hard().filter(exceeded::contains)));
        }
        return quota.withUsed(after);
    }
}
