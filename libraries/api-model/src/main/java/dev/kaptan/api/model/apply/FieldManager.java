package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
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

    private final ApplyVersionConverter versions;
    private final WriteInfo writer;
    private final FieldSet ignored;

    /**
     * The writer of a change.
     *
     * @param subresource empty for the object itself
     * @param apiVersion of the written object
     * @param time RFC 3339, in seconds
     */
    public record WriteInfo(String manager, String subresource, String apiVersion, String time) {}

    /**
     * @param ignored dotted paths of fields that the write cannot change, such as {@code status}
     */
    public FieldManager(ApplyVersionConverter versions, WriteInfo writer, String... ignored) {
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
        ManagedFields owners = owners(live, object);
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
    private ManagedFields owners(@Nullable ObjectNode live, ObjectNode object) {
        JsonNode given = Json.at(object, "metadata", "managedFields");
        if (!writer.subresource().isEmpty()) {
            return ManagedFields.of(live);
        }
        if (resets(given)) {
            return new ManagedFields();
        }
        ManagedFields own = ManagedFields.of(object);
        return own.isEmpty() ? ManagedFields.of(live) : own;
    }

    /** An empty list, or one with an empty entry, removes all owners. */
    private static boolean resets(JsonNode given) {
        return given.isArray() && (given.isEmpty() || given.size() == 1 && given.get(0).isEmpty());
    }

    private void record(ManagedFields owners, ObjectNode live, ObjectNode object, String name) {
        FieldOwner self = FieldOwner.updater(name, writer.apiVersion(), writer.subresource());
        FieldComparison own = compare(live, object, writer.apiVersion());
        followSchema(owners);
        takeAway(owners, live, object, null, true);
        FieldSet taken = own.changed().minusAllBelow(ignored).minus(OF_THE_SYSTEM);
        if (!taken.isEmpty()) {
            VersionedFieldSet before = owners.get(self);
            FieldSet all = before == null ? taken : before.fields().plus(taken);
            owners.put(self, new VersionedFieldSet(all, writer.apiVersion(), writer.time()));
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

    private TypedObject versioned(ObjectNode object, String apiVersion) {
        return Objects.requireNonNull(versions.convert(object, apiVersion), apiVersion);
    }

    private FieldComparison compare(ObjectNode old, ObjectNode object, String apiVersion) {
        TypedObject now = versioned(object, apiVersion);
        return FieldComparison.of(versioned(old, apiVersion).object(), now.object(), now.schema())
                .without(ignored);
    }

    /** Schemas of custom kinds, and built-in ones of another release, may have changed. */
    private void followSchema(ManagedFields owners) {
        for (var owner : owners.all().entrySet()) {
            VersionedFieldSet owned = owner.getValue();
            // It is in the version already: no webhook converts anything for the schema alone.
            ObjectNode own = Json.object().put("apiVersion", owned.apiVersion());
            TypedObject known = versions.convert(own, owned.apiVersion());
            if (known != null) {
                FieldSet fields = FieldSetSchemaReconciler.follow(owned.fields(), known.schema());
                owners.put(owner.getKey(), owned.with(fields));
            }
        }
    }

    /**
     * Removes changed and deleted fields from all managers.
     * @param applier keeps its fields
     * @throws ApplyConflictException if another manager owns a changed field and the apply is not forced
     */
    private void takeAway(
            ManagedFields owners,
            ObjectNode old,
            ObjectNode object,
            @Nullable FieldOwner applier,
            boolean force) {
        Map<String, FieldComparison> comparisons = new HashMap<>();
        Map<FieldOwner, FieldSet> conflicts = new HashMap<>();
        for (var owner : owners.all().entrySet()) {
            String version = owner.getValue().apiVersion();
            if (owner.getKey().equals(applier)) {
                continue;
            }
            if (versions.convert(object, version) == null) {
                owners.remove(owner.getKey());
                continue;
            }
            FieldComparison changes =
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
            throw new ApplyConflictException(conflicts);
        }
    }

    /**
     * Applies a configuration. The manager {@code kubectl} may take over what client-side apply wrote and nobody changed since.
     * @param live the object before; for creations one without fields
     * @param config not to be changed
     * @param force whether fields that others own are taken from them
     * @return the merged object, with its owners
     * @throws ApplyConflictException where others own what the configuration changes
     * @throws IllegalArgumentException where the configuration has fields that are not declared or of another type, or items that cannot be told apart
     */
    public ObjectNode apply(ObjectNode live, ObjectNode config, boolean force) {
        if (!writer.manager().equals(LastAppliedAnnotation.MANAGER)) {
            return merge(live, config, force);
        }
        ObjectNode object = mergeOverLastApplied(live, config, force);
        // A subresource's configuration is not the one that client-side apply compares with.
        if (writer.subresource().isEmpty()) {
            LastAppliedAnnotation.renew(object, config);
        }
        return object;
    }

    private ObjectNode mergeOverLastApplied(ObjectNode live, ObjectNode config, boolean force) {
        try {
            return merge(live, config, force);
        } catch (ApplyConflictException e) {
            TypedObject before = versioned(live, writer.apiVersion());
            ApplyConflictException left = e.without(LastAppliedAnnotation.unchanged(before));
            if (left != null) {
                throw left;
            }
            return merge(live, config, true);
        }
    }

    private ObjectNode merge(ObjectNode live, ObjectNode config, boolean force) {
        ManagedFields owners = ManagedFields.of(live);
        ObjectNode plain = withoutOwners(live);
        if (owners.isEmpty()) {
            record(owners, empty(live), plain, BEFORE);
        }
        followSchema(owners);
        FieldOwner self = FieldOwner.applier(writer.manager(), writer.subresource());
        VersionedFieldSet last = owners.get(self);
        TypedObject wanted = versioned(config, writer.apiVersion());
        ApplyConfigurationValidator.require(config, wanted.schema());
        FieldSet fields = FieldSetExtractor.of(config, wanted.schema()).minusAllBelow(ignored);
        String before = last == null ? "" : last.time();
        owners.put(self, new VersionedFieldSet(fields, writer.apiVersion(), before));
        ObjectNode merged = StructuredMerge.of(plain, config, wanted.schema());
        ObjectNode object = last == null ? merged : prune(merged, owners, last);
        takeAway(owners, plain, object, self, force);
        boolean changed = !FieldComparison.same(plain, object);
        owners.put(
                self,
                new VersionedFieldSet(
                        fields.minus(OF_THE_SYSTEM),
                        writer.apiVersion(),
                        changed ? writer.time() : before));
        owners.writeTo(object);
        return object;
    }

    /** Deletes fields that the manager no longer applies and that have no other owner. */
    private ObjectNode prune(ObjectNode merged, ManagedFields owners, VersionedFieldSet last) {
        TypedObject whole = versions.convert(merged, last.apiVersion());
        if (whole == null) {
            return merged;
        }
        TypedObject pruned = whole.without(whole.declared(last.fields()));
        Map<String, FieldSet> wanted = new TreeMap<>();
        owners.all()
                .values()
                .forEach(owned -> wanted.merge(owned.apiVersion(), owned.fields(), FieldSet::plus));
        for (var version : wanted.entrySet()) {
            pruned = withWanted(whole, pruned, version.getKey(), version.getValue());
        }
        TypedObject left = versioned(pruned.object(), last.apiVersion());
        FieldSet gone =
                whole.fields()
                        .minus(left.fields())
                        .and(whole.declared(last.fields()))
                        .minus(wanted.getOrDefault(last.apiVersion(), FieldSet.EMPTY));
        return versioned(whole.without(gone).object(), writer.apiVersion()).object();
    }

    /** Puts back what managers of a version own. */
    private TypedObject withWanted(
            TypedObject whole, TypedObject pruned, String apiVersion, FieldSet wanted) {
        TypedObject all = versions.convert(whole.object(), apiVersion);
        TypedObject left = versions.convert(pruned.object(), apiVersion);
        return all == null || left == null
                ? pruned
                : all.without(all.fields().minus(left.fields().plus(all.declared(wanted))));
    }
}
