package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.FieldManagerIdentity.Operation;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** The parsed {@code metadata.managedFields} of an object. */
final class ManagedFields {

    /** The maximum number of Update entries. Beyond it, the oldest are merged. */
    private static final int MAX_UPDATERS = 10;

    private static final String OLD_UPDATES_MANAGER = "ancient-changes";

    private static final Comparator<Map.Entry<FieldManagerIdentity, VersionedFieldSet>> ORDER =
            Comparator.<Map.Entry<FieldManagerIdentity, VersionedFieldSet>, String>comparing(
                            entry -> entry.getKey().operation().text())
                    .thenComparing(entry -> entry.getValue().time())
                    .thenComparing(entry -> entry.getKey().name())
                    .thenComparing(entry -> entry.getValue().apiVersion())
                    .thenComparing(entry -> entry.getKey().subresource());

    private final Map<FieldManagerIdentity, VersionedFieldSet> owners = new HashMap<>();

    /** Parses an object's managed fields. The result is empty if the list is malformed. */
    static ManagedFields of(@Nullable JsonNode object) {
        var managedFields = new ManagedFields();
        if (object == null) {
            return managedFields;
        }
        for (ObjectNode entry : Json.objectsAt(object, "metadata", "managedFields")) {
            if (!managedFields.read(entry)) {
                return new ManagedFields();
            }
        }
        return managedFields;
    }

    private boolean read(ObjectNode entry) {
        String version = entry.path("apiVersion").asString("");
        String operation = entry.path("operation").asString("");
        boolean applies = operation.equals(Operation.APPLY.text());
        if (version.isEmpty()
                || !applies && !operation.equals(Operation.UPDATE.text())
                || !entry.path("fieldsType").asString("").equals("FieldsV1")) {
            return false;
        }
        String name = entry.path("manager").asString("");
        String subresource = entry.path("subresource").asString("");
        try {
            owners.put(
                    applies
                            ? FieldManagerIdentity.applier(name, subresource)
                            : FieldManagerIdentity.updater(name, version, subresource),
                    new VersionedFieldSet(
                            FieldSet.fromJson(entry.path("fieldsV1")),
                            version,
                            entry.path("time").asString("")));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Writes the object's {@code metadata.managedFields}, or removes it if there are no managers.
     */
    void writeTo(ObjectNode object) {
        ObjectNode metadata = Json.ensureObject(object, "metadata");
        metadata.remove("managedFields");
        if (owners.isEmpty()) {
            return;
        }
        ArrayNode list = metadata.putArray("managedFields");
        owners.entrySet().stream()
                .sorted(ORDER)
                .forEach(entry -> write(list.addObject(), entry.getKey(), entry.getValue()));
    }

    private static void write(
            ObjectNode entry, FieldManagerIdentity fieldOwner, VersionedFieldSet owned) {
        entry.put("manager", fieldOwner.name())
                .put("operation", fieldOwner.operation().text())
                .put("apiVersion", owned.apiVersion());
        if (!owned.time().isEmpty()) {
            entry.put("time", owned.time());
        }
        entry.put("fieldsType", "FieldsV1").set("fieldsV1", owned.fields().toJson());
        if (!fieldOwner.subresource().isEmpty()) {
            entry.put("subresource", fieldOwner.subresource());
        }
    }

    boolean isEmpty() {
        return owners.isEmpty();
    }

    Map<FieldManagerIdentity, VersionedFieldSet> all() {
        return Map.copyOf(owners);
    }

    @Nullable VersionedFieldSet get(FieldManagerIdentity fieldOwner) {
        return owners.get(fieldOwner);
    }

    /** Sets a manager's fields, or removes the manager if it has none. */
    void put(FieldManagerIdentity fieldOwner, VersionedFieldSet owned) {
        if (owned.fields().isEmpty()) {
            owners.remove(fieldOwner);
        } else {
            owners.put(fieldOwner, owned);
        }
    }

    void remove(FieldManagerIdentity fieldOwner) {
        owners.remove(fieldOwner);
    }

    /**
     * Merges the oldest Update entries, so that {@code managedFields} cannot grow without bound.
     */
    void mergeOldest() {
        var updaters =
                owners.entrySet().stream()
                        .filter(entry -> !entry.getKey().isApplier())
                        .sorted(ORDER)
                        .toList();
        int left = updaters.size();
        Map<String, FieldManagerIdentity> first = new HashMap<>();
        for (int i = 0; i < updaters.size() && left > MAX_UPDATERS; i++) {
            FieldManagerIdentity fieldOwner = updaters.get(i).getKey();
            FieldManagerIdentity before = first.putIfAbsent(fieldOwner.apiVersion(), fieldOwner);
            if (before != null) {
                merge(before, fieldOwner);
                left--;
            }
        }
    }

    private void merge(FieldManagerIdentity before, FieldManagerIdentity fieldOwner) {
        var together =
                FieldManagerIdentity.updater(OLD_UPDATES_MANAGER, fieldOwner.apiVersion(), "");
        VersionedFieldSet old = owners.remove(owners.containsKey(together) ? together : before);
        VersionedFieldSet updated = owners.remove(fieldOwner);
        if (old != null && updated != null) {
            put(together, updated.with(old.fields().union(updated.fields())));
        }
    }
}
