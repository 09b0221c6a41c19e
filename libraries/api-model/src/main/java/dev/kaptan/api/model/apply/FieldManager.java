package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.Versions.Versioned;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Keeps {@code metadata.managedFields} of an object, and applies configurations, as upstream's
 * field manager does. All methods are pure but for the argument that they name.
 */
public final class FieldManager {

    /** Metadata fields that have no owners. */
    private static final FieldSet OF_THE_SYSTEM =
            FieldSet.of(
                    "apiVersion",
                    "kind",
                    "metadata",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.creationTimestamp",
                    "metadata.selfLink",
                    "metadata.uid",
                    "metadata.generation",
                    "metadata.managedFields",
                    "metadata.resourceVersion");

    /** The owner of fields that existed before owners were recorded. */
    private static final String BEFORE = "before-first-apply";

    private final Versions versions;
    private final Writer writer;
    private final FieldSet ignored;

    /**
     * The writer of a change.
     *
     * @param subresource empty for the object itself
     * @param apiVersion of the written object
     * @param time RFC 3339, in seconds
     */
    public record Writer(String manager, String subresource, String apiVersion, String time) {}

    /**
     * @param ignored dotted paths of fields that the write cannot change, such as {@code status}
     */
    public FieldManager(Versions versions, Writer writer, String... ignored) {
        this.versions = versions;
        this.writer = writer;
        this.ignored = FieldSet.of(ignored);
    }

    /**
     * Records a write that is no apply. The owners stay as they are where items of a list lack
     * their keys: validation comes later.
     *
     * @param live the object before, null for creations
     * @param object as it shall become; its {@code managedFields} change
     */
    public void update(@Nullable ObjectNode live, ObjectNode object) {
        Owners owners = owners(live, object);
        if (!owners.isEmpty() || live == null) {
            ObjectNode before = live == null ? empty(object) : withoutOwners(live);
            try {
                record(owners, before, withoutOwners(object), writer.manager());
            } catch (IllegalArgumentException itemWithoutKey) {
                owners = owners(live, object);
            }
        }
        owners.writeTo(object);
    }

    /** The object's own list where it brings one, else that of the live object. */
    private Owners owners(@Nullable ObjectNode live, ObjectNode object) {
        JsonNode given = Json.at(object, "metadata", "managedFields");
        if (!writer.subresource().isEmpty()) {
            return Owners.of(live);
        }
        if (resets(given)) {
            return new Owners();
        }
        Owners own = Owners.of(object);
        return own.isEmpty() ? Owners.of(live) : own;
    }

    /** An empty list, or one with an empty entry, removes all owners. */
    private static boolean resets(JsonNode given) {
        return given.isArray() && (given.isEmpty() || given.size() == 1 && given.get(0).isEmpty());
    }

    private void record(Owners owners, ObjectNode live, ObjectNode object, String name) {
        Manager self = Manager.updater(name, writer.apiVersion(), writer.subresource());
        Comparison own = compare(live, object, writer.apiVersion());
        followSchema(owners);
        takeAway(owners, live, object, null, true);
        FieldSet taken = own.changed().minusAllBelow(ignored).minus(OF_THE_SYSTEM);
        if (!taken.isEmpty()) {
            Ownership before = owners.get(self);
            FieldSet all = before == null ? taken : before.fields().plus(taken);
            owners.put(self, new Ownership(all, writer.apiVersion(), writer.time()));
        }
        owners.mergeOldest();
    }

    private static ObjectNode withoutOwners(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        Json.ensureObject(copy, "metadata").remove("managedFields");
        return copy;
    }

    private static ObjectNode empty(ObjectNode like) {
        ObjectNode empty = Json.object();
        empty.set("apiVersion", like.path("apiVersion"));
        empty.set("kind", like.path("kind"));
        return empty;
    }

    private Versioned versioned(ObjectNode object, String apiVersion) {
        return Objects.requireNonNull(versions.convert(object, apiVersion), apiVersion);
    }

    private Comparison compare(ObjectNode old, ObjectNode object, String apiVersion) {
        Versioned now = versioned(object, apiVersion);
        return Comparison.of(versioned(old, apiVersion).object(), now.object(), now.schema())
                .without(ignored);
    }

    /** Schemas of custom kinds, and built-in ones of another release, may have changed. */
    private void followSchema(Owners owners) {
        for (var owner : owners.all().entrySet()) {
            Ownership owned = owner.getValue();
            // It is in the version already: no webhook converts anything for the schema alone.
            ObjectNode own = Json.object().put("apiVersion", owned.apiVersion());
            Versioned known = versions.convert(own, owned.apiVersion());
            if (known != null) {
                FieldSet fields = SchemaChange.follow(owned.fields(), known.schema());
                owners.put(owner.getKey(), owned.with(fields));
            }
        }
    }

    /**
     * Removes changed and deleted fields from all managers.
     *
     * @param applier keeps its fields
     * @throws ApplyConflict if another manager owns a changed field and the apply is not forced
     */
    private void takeAway(
            Owners owners,
            ObjectNode old,
            ObjectNode object,
            @Nullable Manager applier,
            boolean force) {
        Map<String, Comparison> comparisons = new HashMap<>();
        Map<Manager, FieldSet> conflicts = new HashMap<>();
        for (var owner : owners.all().entrySet()) {
            String version = owner.getValue().apiVersion();
            if (owner.getKey().equals(applier)) {
                continue;
            }
            if (versions.convert(object, version) == null) {
                owners.remove(owner.getKey());
                continue;
            }
            Comparison changes =
                    comparisons.computeIfAbsent(version, each -> compare(old, object, each));
            FieldSet fields = owner.getValue().fields();
            FieldSet taken = fields.and(changes.changed());
            if (!taken.isEmpty()) {
                conflicts.put(owner.getKey(), taken);
            }
            owners.put(
                    owner.getKey(),
                    owner.getValue().with(fields.minus(taken).minus(changes.removed())));
        }
        if (!force && !conflicts.isEmpty()) {
            throw new ApplyConflict(conflicts);
        }
    }

    /**
     * Applies a configuration. The manager {@code kubectl} may take over what client-side apply
     * wrote and nobody changed since.
     *
     * @param live the object before; for creations one without fields
     * @param config not to be changed
     * @param force whether fields that others own are taken from them
     * @return the merged object, with its owners
     * @throws ApplyConflict where others own what the configuration changes
     * @throws IllegalArgumentException where the configuration has fields that are not declared or
     *     of another type, or items that cannot be told apart
     */
    public ObjectNode apply(ObjectNode live, ObjectNode config, boolean force) {
        if (!writer.manager().equals(LastApplied.MANAGER)) {
            return merge(live, config, force);
        }
        ObjectNode object = mergeOverLastApplied(live, config, force);
        // A subresource's configuration is not the one that client-side apply compares with.
        if (writer.subresource().isEmpty()) {
            LastApplied.renew(object, config);
        }
        return object;
    }

    private ObjectNode mergeOverLastApplied(ObjectNode live, ObjectNode config, boolean force) {
        try {
            return merge(live, config, force);
        } catch (ApplyConflict e) {
            Versioned before = versioned(live, writer.apiVersion());
            ApplyConflict left = e.without(LastApplied.unchanged(before));
            if (left != null) {
                throw left;
            }
            return merge(live, config, true);
        }
    }

    private ObjectNode merge(ObjectNode live, ObjectNode config, boolean force) {
        Owners owners = Owners.of(live);
        ObjectNode plain = withoutOwners(live);
        if (owners.isEmpty()) {
            record(owners, empty(live), plain, BEFORE);
        }
        followSchema(owners);
        Manager self = Manager.applier(writer.manager(), writer.subresource());
        Ownership last = owners.get(self);
        Versioned wanted = versioned(config, writer.apiVersion());
        ConfigurationCheck.require(config, wanted.schema());
        FieldSet fields = OwnedFields.of(config, wanted.schema()).minusAllBelow(ignored);
        String before = last == null ? "" : last.time();
        owners.put(self, new Ownership(fields, writer.apiVersion(), before));
        ObjectNode merged = Merge.of(plain, config, wanted.schema());
        ObjectNode object = last == null ? merged : prune(merged, owners, last);
        takeAway(owners, plain, object, self, force);
        boolean changed = !Comparison.same(plain, object);
        owners.put(
                self,
                new Ownership(
                        fields.minus(OF_THE_SYSTEM),
                        writer.apiVersion(),
                        changed ? writer.time() : before));
        owners.writeTo(object);
        return object;
    }

    /** Deletes fields that the manager no longer applies and that have no other owner. */
    private ObjectNode prune(ObjectNode merged, Owners owners, Ownership last) {
        Versioned whole = versions.convert(merged, last.apiVersion());
        if (whole == null) {
            return merged;
        }
        Versioned pruned = whole.without(whole.declared(last.fields()));
        Map<String, FieldSet> wanted = new TreeMap<>();
        owners.all()
                .values()
                .forEach(owned -> wanted.merge(owned.apiVersion(), owned.fields(), FieldSet::plus));
        for (var version : wanted.entrySet()) {
            pruned = withWanted(whole, pruned, version.getKey(), version.getValue());
        }
        Versioned left = versioned(pruned.object(), last.apiVersion());
        FieldSet gone =
                whole.fields()
                        .minus(left.fields())
                        .and(whole.declared(last.fields()))
                        .minus(wanted.getOrDefault(last.apiVersion(), FieldSet.EMPTY));
        return versioned(whole.without(gone).object(), writer.apiVersion()).object();
    }

    /** Puts back what managers of a version own. */
    private Versioned withWanted(
            Versioned whole, Versioned pruned, String apiVersion, FieldSet wanted) {
        Versioned all = versions.convert(whole.object(), apiVersion);
        Versioned left = versions.convert(pruned.object(), apiVersion);
        return all == null || left == null
                ? pruned
                : all.without(all.fields().minus(left.fields().plus(all.declared(wanted))));
    }
}
