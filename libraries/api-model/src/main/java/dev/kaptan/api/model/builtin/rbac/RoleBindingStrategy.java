package dev.kaptan.api.model.builtin.rbac;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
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
    public List<Cause> validateCreate(ObjectNode binding) {
        var errors = new FieldErrors();
        validateRoleRef(binding.path("roleRef"), errors);
        List<ObjectNode> subjects = Json.objectsAt(binding, "subjects");
        for (int i = 0; i < subjects.size(); i++) {
            validateSubject(subjects.get(i), "subjects[" + i + "]", errors);
        }
        return errors.causes();
    }

    private void validateRoleRef(JsonNode role, FieldErrors errors) {
        String group = role.path("apiGroup").asString("");
        if (!role.isMissingNode() && !group.equals(GROUP)) {
            errors.notSupported("roleRef.apiGroup", group, List.of(GROUP));
        }
        String kind = role.path("kind").asString("");
        List<String> kinds = namespaced ? List.of("Role", "ClusterRole") : List.of("ClusterRole");
        if (!kinds.contains(kind)) {
            errors.notSupported("roleRef.kind", kind, kinds);
        }
        String name = role.path("name").asString("");
        errors.requireValidName("roleRef.name", name, NameValidation::pathSegment);
    }

    private void validateSubject(ObjectNode subject, String path, FieldErrors errors) {
        String group = subject.path("apiGroup").asString("");
        String kind = subject.path("kind").asString("");
        String name = subject.path("name").asString("");
        if (name.isEmpty()) {
            errors.required(path + ".name");
        } else if (kind.equals("ServiceAccount")) {
            errors.invalid(path + ".name", name, NameValidation.dnsSubdomain(name));
        }
        switch (kind) {
            case "ServiceAccount" -> {
                if (!group.isEmpty()) {
                    errors.notSupported(path + ".apiGroup", group, List.of(""));
                }
                if (!namespaced && subject.path("namespace").asString("").isEmpty()) {
                    errors.required(path + ".namespace");
                }
            }
            case "User", "Group" -> {
                if (!group.equals(GROUP)) {
                    errors.notSupported(path + ".apiGroup", group, List.of(GROUP));
                }
            }
            default ->
                    errors.notSupported(
                            path + ".kind", kind, List.of("ServiceAccount", "User", "Group"));
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode binding, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(binding));
        if (!SemanticEquality.isEqual(binding.path("roleRef"), old.path("roleRef"))) {
            errors.invalidValue("roleRef", binding.path("roleRef"), "cannot change roleRef");
        }
        return errors.causes();
    }
}
