package dev.kaptan.api.model.builtin.rbac;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.stream.Stream;

/**
 * The strategy for Roles and ClusterRoles.
 *
 * @param namespaced true for Roles, whose rules may not name non-resource URLs
 */
public record RoleStrategy(boolean namespaced) implements KindStrategy {

    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public void validateCreate(Field role) {
        role.get("rules").items().forEach(this::validateRule);
        if (role.has("aggregationRule")) {
            Field selectors = role.get("aggregationRule", "clusterRoleSelectors");
            selectors.require(
                    "at least one clusterRoleSelector required if aggregationRule is non-nil");
            selectors.items().forEach(LabelSelectorValidation::validate);
        }
    }

    private void validateRule(Field rule) {
        rule.get("verbs").require("verbs must contain at least one value");
        Field urls = rule.get("nonResourceURLs");
        if (urls.isEmpty()) {
            rule.get("apiGroups").require("resource rules must supply at least one api group");
            rule.get("resources").require("resource rules must supply at least one resource");
        } else {
            urls.invalidIf(namespaced, "namespaced rules cannot apply to non-resource URLs");
            urls.invalidIf(
                    Stream.of("apiGroups", "resources", "resourceNames")
                            .anyMatch(list -> !rule.get(list).isEmpty()),
                    "rules cannot apply to both regular resources and non-resource URLs");
        }
    }
}
