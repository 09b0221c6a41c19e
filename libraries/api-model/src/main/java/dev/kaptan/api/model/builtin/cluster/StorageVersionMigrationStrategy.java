package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

/** The strategy for StorageVersionMigrations (KEP-4192). */
public final class StorageVersionMigrationStrategy extends StatusStrategy {

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field migration) {
        Field resource = migration.get("spec", "resource");
        resource.get("resource")
                .checkRequired(NameValidation::dns1035Label, "resource is required to be set");
        resource.get("group").checkIfNotEmpty(NameValidation::dnsSubdomain);
    }

    @Override
    public void validateUpdate(Field migration, Field old) {
        migration.get("spec").requireUnchanged(old.get("spec"));
    }

    @Override
    public void validateStatusUpdate(Field migration, Field old) {
        Field version = migration.get("status", "resourceVersion").or("");
        Field before = old.get("status", "resourceVersion");
        version.invalidIf(
                !version.text().matches("([1-9][0-9]*)?"),
                "resource version is not well formed: " + version.text());
        if (!before.isEmpty()) {
            version.requireUnchanged(before);
        }
        Field conditions = migration.get("status", "conditions");
        ConditionValidation.validate(conditions);
        conditions.invalidIf(
                isTrue(migration, "Succeeded") && isTrue(migration, "Failed"),
                "Both success and failed conditions cannot be true at the same time");
        conditions.invalidIf(
                isTrue(old, "Succeeded") && !isTrue(migration, "Succeeded"),
                "Success condition cannot be set to false once it is true");
        conditions.invalidIf(
                isTrue(old, "Failed") && !isTrue(migration, "Failed"),
                "Failed condition cannot be set to false once it is true");
    }

    private static boolean isTrue(Field migration, String type) {
        return migration.get("status", "conditions").items().stream()
                .anyMatch(each -> each.get("type").is(type) && each.get("status").is("True"));
    }

    @Override
    protected boolean statusUpdateKeepsMetadata() {
        return true;
    }
}
