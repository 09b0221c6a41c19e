package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.selector.LabelSelector;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * A Role, or a ClusterRole if {@code namespace} is empty.
 *
 * @param rules the role's own rules
 * @param aggregated whether the rules of other ClusterRoles replace its own
 * @param selectors the selectors for those ClusterRoles
 */
record RbacRole(
        String namespace,
        String name,
        JsonNode labels,
        List<PolicyRule> rules,
        boolean aggregated,
        List<LabelSelector> selectors) {

    static RbacRole of(ObjectNode role) {
        JsonNode aggregation = role.path("aggregationRule");
        return new RbacRole(
                MetadataFields.namespace(role),
                MetadataFields.name(role),
                role.path("metadata").path("labels"),
                PolicyRule.all(role),
                aggregation.isObject(),
                selectors(aggregation.path("clusterRoleSelectors")));
    }

    /**
     * Parses the aggregation selectors. Returns none if any is invalid, so that one bad role cannot
     * break authorization.
     */
    private static List<LabelSelector> selectors(JsonNode selectors) {
        var readable = new ArrayList<LabelSelector>();
        for (JsonNode selector : selectors) {
            try {
                readable.add(LabelSelector.of(selector));
            } catch (IllegalArgumentException e) {
                return List.of();
            }
        }
        return readable;
    }
}
