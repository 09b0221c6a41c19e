package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for StorageVersionMigrations (KEP-4192). */
public final class StorageVersionMigrationStrategy extends StatusStrategy {

    private static final String CONDITIONS = "status.conditions";
    private static final String VERSION = "status.resourceVersion";

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode migration) {
        var errors = new FieldErrors();
        String resource = Json.text(migration, "spec", "resource", "resource");
        String group = Json.text(migration, "spec", "resource", "group");
        if (resource.isEmpty()) {
            errors.required("spec.resource.resource", "resource is required to be set");
        } else {
            errors.invalid(
                    "spec.resource.resource", resource, NameValidation.dns1035Label(resource));
        }
        if (!group.isEmpty()) {
            errors.invalid("spec.resource.group", group, NameValidation.dnsSubdomain(group));
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode migration, ObjectNode old) {
        var errors = new FieldErrors();
        if (!SemanticEquality.isEqual(migration.path("spec"), old.path("spec"))) {
            errors.immutable("spec", migration.path("spec"));
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode migration, ObjectNode old) {
        var errors = new FieldErrors();
        String version = Json.text(migration, "status", "resourceVersion");
        String before = Json.text(old, "status", "resourceVersion");
        if (!version.matches("([1-9][0-9]*)?")) {
            errors.invalid(VERSION, version, "resource version is not well formed: " + version);
        }
        if (!before.isEmpty() && !before.equals(version)) {
            errors.immutable(VERSION, version);
        }
        JsonNode conditions = Json.at(migration, "status", "conditions");
        ConditionValidation.validate(conditions, CONDITIONS, errors);
        if (isTrue(migration, "Succeeded") && isTrue(migration, "Failed")) {
            errors.invalidValue(
                    CONDITIONS,
                    conditions,
                    "Both success and failed conditions cannot be true at the same time");
        }
        if (isTrue(old, "Succeeded") && !isTrue(migration, "Succeeded")) {
            errors.invalidValue(
                    CONDITIONS,
                    conditions,
                    "Success condition cannot be set to false once it is true");
        }
        if (isTrue(old, "Failed") && !isTrue(migration, "Failed")) {
            errors.invalidValue(
                    CONDITIONS,
                    conditions,
                    "Failed condition cannot be set to false once it is true");
        }
        return errors.causes();
    }

    private static boolean isTrue(ObjectNode migration, String type) {
        return Json.objectsAt(migration, "status", "conditions").stream()
                .anyMatch(each ->
                        Json.text(each, "type").equals(type)
                                && Json.text(each, "status").equals("True"));
    }
}
