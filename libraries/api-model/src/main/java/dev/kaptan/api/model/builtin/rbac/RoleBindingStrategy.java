package dev.kaptan.api.model.builtin.rbac;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for RoleBindings and ClusterRoleBindings.
 *
 * @param namespaced true for RoleBindings, which may refer to a Role
 */
public record RoleBindingStrategy(boolean namespaced) implements KindStrategy {

    private static final String GROUP = "rbac.authorization.k8s.io";

    @Override
    public void applyDefaults(ObjectNode binding) {
        for (ObjectNode subject : Json.objectsAt(binding, "subjects")) {
            String kind = subject.path("kind").asString("");
            boolean person = kind.equals("User") || kind.equals("Group");
            if (person && subject.path("apiGroup").asString("").isEmpty()) {
                subject.put("apiGroup", GROUP);
            }
        }
    }

    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public void validateCreate(Field binding) {
        validateRoleRef(binding.get("roleRef"));
        binding.get("subjects").items().forEach(this::validateSubject);
    }

    private void validateRoleRef(Field role) {
        if (role.isSet()) {
            role.get("apiGroup").requireOneOf(GROUP);
        }
        role.get("kind")
                .requireOneOf(namespaced ? List.of("Role", "ClusterRole") : List.of("ClusterRole"));
        role.get("name").checkRequired(NameValidation::pathSegment);
    }

    private void validateSubject(Field subject) {
        subject.get("name").require();
        switch (subject.get("kind").text()) {
            case "ServiceAccount" -> {
                subject.get("name").checkIfNotEmpty(NameValidation::dnsSubdomain);
                subject.get("apiGroup").requireOneOf("");
                if (!namespaced) {
                    subject.get("namespace").require();
                }
            }
            case "User", "Group" -> subject.get("apiGroup").requireOneOf(GROUP);
            default -> subject.get("kind").requireOneOf("ServiceAccount", "User", "Group");
        }
    }

    @Override
    public void validateUpdate(Field binding, Field old) {
        validateCreate(binding);
        Field role = binding.get("roleRef");
        role.invalidIf(role.differsFrom(old.get("roleRef")), "cannot change roleRef");
    }
}
