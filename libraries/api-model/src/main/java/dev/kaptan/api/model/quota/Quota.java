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
public record Quota(String name, Amounts hard, Amounts used, List<Scope> scopes) {

    public Quota {
        scopes = List.copyOf(scopes);
    }

    /** As it is enforced: by its status, whose limits are the ones that the usage belongs to. */
    public static Quota enforced(ObjectNode quota) {
        return new Quota(
                Json.text(quota, "metadata", "name"),
                Amounts.of(Json.at(quota, "status", "hard")),
                Amounts.of(Json.at(quota, "status", "used")),
                Scope.of(quota));
    }

    /** As its specification wants it, with nothing used. */
    public static Quota wanted(ObjectNode quota) {
        return new Quota(
                Json.text(quota, "metadata", "name"),
                Amounts.of(Json.at(quota, "spec", "hard")),
                Amounts.NONE,
                Scope.of(quota));
    }

    /** Whether an object counts: the quota limits something of it, and it is in every scope. */
    public boolean counts(Evaluator evaluator, ObjectNode object) {
        return hard.names().stream().anyMatch(evaluator::measures)
                && scopes.stream().allMatch(scope -> evaluator.isIn(scope, object));
    }

    /** The same quota with another usage. */
    public Quota using(Amounts other) {
        return new Quota(name, hard, other, scopes);
    }
}
