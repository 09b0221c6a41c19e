package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * One scope requirement that objects must match to count towards a ResourceQuota.
 *
 * @param name such as {@code BestEffort} or {@code PriorityClass}
 * @param operator {@code In}, {@code NotIn}, {@code Exists} or {@code DoesNotExist}
 */
public record QuotaScope(String name, String operator, Set<String> values) {

    public QuotaScope {
        values = Set.copyOf(values);
    }

    /** Returns the scopes from {@code spec.scopes} and {@code spec.scopeSelector}. */
    static List<QuotaScope> of(ObjectNode quota) {
        var scopes = new ArrayList<QuotaScope>();
        for (JsonNode name : Json.at(quota, "spec", "scopes")) {
            scopes.add(new QuotaScope(name.asString(""), "Exists", Set.of()));
        }
        for (ObjectNode each : Json.objectsAt(quota, "spec", "scopeSelector", "matchExpressions")) {
            var values = each.path("values").valueStream().map(value -> value.asString(""));
            scopes.add(
                    new QuotaScope(
                            Json.text(each, "scopeName"),
                            Json.text(each, "operator"),
                            Set.copyOf(values.toList())));
        }
        return scopes;
    }

    /**
     * Returns whether the object's values for this scope, such as its PriorityClass name, satisfy
     * the operator.
     */
    boolean selects(Collection<String> names) {
        return switch (operator) {
            case "Exists" -> !names.isEmpty();
            case "DoesNotExist" -> names.isEmpty();
            case "In" -> names.stream().anyMatch(values::contains);
            case "NotIn" -> names.isEmpty() || !values.containsAll(names);
            default -> false;
        };
    }
}
