package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.FieldOwner.Operation;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** The owners of an object's fields: its {@code metadata.managedFields}, parsed. */
final class ManagedFields {

    /** Of more updaters than these the oldest become one. */
    private static final int MOST_UPDATERS = 10;

    private static final String OLDEST = "ancient-changes";

    private static final Comparator<Map.Entry<FieldOwner, VersionedFieldSet>> ORDER =
            Comparator.<Map.Entry<FieldOwner, VersionedFieldSet>, String>comparing(
                            entry -> entry.getKey().operation().text())
                    .thenComparing(entry -> entry.getValue().time())
                    .thenComparing(entry -> entry.getKey().name())
                    .thenComparing(entry -> entry.getValue().apiVersion())
                    .thenComparing(entry -> entry.getKey().subresource());

    private final Map<FieldOwner, VersionedFieldSet> owners = new HashMap<>();

    /** The owners that an object names; none where its list cannot be read. */
    static ManagedFields of(@Nullable JsonNode object) {
        var owners = new ManagedFields();
        if (object == null) {
            return owners;
        }
        for (ObjectNode entry : Json.objectsAt(object, "metadata", "managedFields")) {
            if (!owners.read(entry)) {
                return new ManagedFields();
            }
        }
        return owners;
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
                            ? FieldOwner.applier(name, subresource)
                            : FieldOwner.updater(name, version, subresource),
                    new VersionedFieldSet(
                            FieldSet.fromJson(entry.path("fieldsV1")),
                            version,
                            entry.path("time").asString("")));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Writes the list into the object, or removes it if it is empty. */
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

    private static void write(ObjectNode entry, FieldOwner manager, VersionedFieldSet owned) {
        entry.put("manager", manager.name())
                .put("operation", manager.operation().text())
                .put("apiVersion", owned.apiVersion());
        if (!owned.time().isEmpty()) {
            entry.put("time", owned.time());
        }
        entry.put("fieldsType", "FieldsV1").set("fieldsV1", owned.fields().toJson());
        if (!manager.subresource().isEmpty()) {
            entry.put("subresource", manager.subresource());
        }
    }

    boolean isEmpty() {
        return owners.isEmpty();
    }

    Map<FieldOwner, VersionedFieldSet> all() {
        return Map.copyOf(owners);
    }

    @Nullable VersionedFieldSet get(FieldOwner manager) {
        return owners.get(manager);
    }

    /** Drops managers without fields. */
    void put(FieldOwner manager, VersionedFieldSet owned) {
        if (owned.fields().isEmpty()) {
            owners.remove(manager);
        } else {
            owners.put(manager, owned);
        }
    }

    void remove(FieldOwner manager) {
        owners.remove(manager);
    }

    /** Merges the oldest updaters, so that a list cannot grow without bound. */
    void mergeOldest() {
        var updaters =
                owners.entrySet().stream()
                        .filter(entry -> !entry.getKey().applies())
                        .sorted(ORDER)
                        .toList();
        int left = updaters.size();
        Map<String, FieldOwner> first = new HashMap<>();
        for (int i = 0; i < updaters.size() && left > MOST_UPDATERS; i++) {
            FieldOwner manager = updaters.get(i).getKey();
            FieldOwner before = first.putIfAbsent(manager.apiVersion(), manager);
            if (before != null) {
                merge(before, manager);
                left--;
            }
        }
    }

    private void merge(FieldOwner before, FieldOwner manager) {
        var together = FieldOwner.updater(OLDEST, manager.apiVersion(), "");
        VersionedFieldSet old = owners.remove(owners.containsKey(together) ? together : before);
        VersionedFieldSet young = owners.remove(manager);
        if (old != null && young != null) {
            put(together, young.with(old.fields().plus(young.fields())));
        }
    }
}
