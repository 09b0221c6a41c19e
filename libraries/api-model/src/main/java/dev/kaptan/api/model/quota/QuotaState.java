package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A ResourceQuota.
 *
 * @param hard what its namespace may use
 * @param used what it uses, as far as that is known
 */
public record QuotaState(String name, ResourceAmounts hard, ResourceAmounts used, List<QuotaScope> scopes) {

    public QuotaState {
        scopes = List.copyOf(scopes);
    }

    /** As it is enforced: by its status, whose limits are the ones that the usage belongs to. */
    public static QuotaState enforced(ObjectNode quota) {
        return new QuotaState(
                Json.text(quota, "metadata", "name"),
                ResourceAmounts.of(Json.at(quota, "status", "hard")),
                ResourceAmounts.of(Json.at(quota, "status", "used")),
                QuotaScope.of(quota));
    }

    /** As its specification wants it, with nothing used. */
    public static QuotaState wanted(ObjectNode quota) {
        return new QuotaState(
                Json.text(quota, "metadata", "name"),
                ResourceAmounts.of(Json.at(quota, "spec", "hard")),
                ResourceAmounts.NONE,
                QuotaScope.of(quota));
    }

    /** Whether an object counts: the quota limits something of it, and it is in every scope. */
    public boolean counts(QuotaEvaluator evaluator, ObjectNode object) {
        return hard.names().stream().anyMatch(evaluator::measures)
                && scopes.stream().allMatch(scope -> evaluator.isIn(scope, object));
    }

    /** The same quota with another usage. */
    public QuotaState using(ResourceAmounts other) {
        return new QuotaState(name, hard, other, scopes);
    }
}
