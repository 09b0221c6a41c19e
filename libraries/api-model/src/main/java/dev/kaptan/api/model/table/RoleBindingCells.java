package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.stream.Collectors;

/** Computes the Table cells of role bindings. */
final class RoleBindingCells {

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "bindingRole",
                    CellFunction.text(binding ->
                            Json.text(binding, "roleRef", "kind")
                                    + "/"
                                    + Json.text(binding, "roleRef", "name")),
                    "bindingUsers",
                    CellFunction.text(binding -> subjects(binding, "User")),
                    "bindingGroups",
                    CellFunction.text(binding -> subjects(binding, "Group")),
                    "bindingServiceAccounts",
                    CellFunction.text(binding -> subjects(binding, "ServiceAccount")));

    private RoleBindingCells() {}

    private static String subjects(ObjectNode binding, String kind) {
        return Json.objectsAt(binding, "subjects").stream()
                .filter(subject -> subject.path("kind").asString("").equals(kind))
                .map(RoleBindingCells::name)
                .collect(Collectors.joining(", "));
    }

    private static String name(ObjectNode subject) {
        String namespace = subject.path("namespace").asString("");
        String name = subject.path("name").asString("");
        return Json.text(subject, "kind").equals("ServiceAccount") ? namespace + "/" + name : name;
    }
}
