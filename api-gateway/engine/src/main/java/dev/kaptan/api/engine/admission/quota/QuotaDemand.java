package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a request would take of a quota. Pure: the answer depends on the quota's state alone. */
record QuotaDemand(AdmissionRequest request, QuotaEvaluator evaluator, Instant now) implements QuotaUsageChange {

    /**
     * @throws ApiException Forbidden, in upstream's words, where the quota does not allow it
     */
    @Override
    public QuotaState applyTo(QuotaState quota) {
        ObjectNode object = request.requireObject();
        if (!quota.counts(evaluator, object)) {
            return quota;
        }
        Set<String> limited =
                quota.hard().names().stream()
                        .filter(evaluator::measures)
                        .collect(Collectors.toCollection(TreeSet::new));
        String missing = evaluator.missing(limited, object);
        if (!missing.isEmpty()) {
            throw request.forbidden("failed quota: %s: %s".formatted(quota.name(), missing));
        }
        if (!quota.used().names().containsAll(limited)) {
            limited.removeAll(quota.used().names());
            throw request.forbidden(
                    "status unknown for quota: %s, resources: %s"
                            .formatted(quota.name(), String.join(",", limited)));
        }
        return charged(quota, usage(quota, object).only(limited::contains).withoutZeros());
    }

    /** All of a new object; of a changed one what it uses more than before. */
    private ResourceAmounts usage(QuotaState quota, ObjectNode object) {
        ResourceAmounts usage = evaluator.usage(object, now);
        ObjectNode old = request.old();
        return old != null && quota.counts(evaluator, old)
                ? usage.minus(evaluator.usage(old, now))
                : usage;
    }

    private QuotaState charged(QuotaState quota, ResourceAmounts requested) {
        ResourceAmounts after = quota.used().plus(requested);
        Set<String> exceeded = after.only(requested.names()::contains).exceeding(quota.hard());
        if (!exceeded.isEmpty()) {
            throw request.forbidden(
                    "exceeded quota: %s, requested: %s, used: %s, limited: %s"
                            .formatted(
                                    quota.name(),
                                    requested.only(exceeded::contains),
                                    quota.used().only(exceeded::contains),
                                    quota.hard().only(exceeded::contains)));
        }
        return quota.using(after);
    }
}
