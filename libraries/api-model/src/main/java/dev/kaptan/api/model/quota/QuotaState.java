package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The limits, usage and scopes of a ResourceQuota.
 *
 * @param hard the hard limits
 * @param used the usage; resources that have not been calculated are absent
 */
public record QuotaState(
        String name, ResourceAmounts hard, ResourceAmounts used, List<QuotaScope> scopes) {

    public QuotaState {
        scopes = List.copyOf(scopes);
    }

    /** Reads the enforced limits and the usage from a ResourceQuota's status. */
    public static QuotaState fromStatus(ObjectNode quota) {
        return new QuotaState(
                Json.text(quota, "metadata", "name"),
                ResourceAmounts.of(Json.at(quota, "status", "hard")),
                ResourceAmounts.of(Json.at(quota, "status", "used")),
                QuotaScope.of(quota));
    }

    /** Reads the desired quota from the spec, with no usage. */
    public static QuotaState fromSpec(ObjectNode quota) {
        return new QuotaState(
                Json.text(quota, "metadata", "name"),
                ResourceAmounts.of(Json.at(quota, "spec", "hard")),
                ResourceAmounts.NONE,
                QuotaScope.of(quota));
    }

    /**
     * Returns whether the quota limits one of the object's resources and the object matches all its
     * scopes.
     */
    public boolean matches(QuotaEvaluator evaluator, ObjectNode object) {
        return hard.names().stream().anyMatch(evaluator::matchesResource)
                && scopes.stream().allMatch(scope -> evaluator.matchesScope(scope, object));
    }

    /** Returns a copy with another usage. */
    public QuotaState withUsed(ResourceAmounts other) {
        return new QuotaState(name, hard, other, scopes);
    }
}
