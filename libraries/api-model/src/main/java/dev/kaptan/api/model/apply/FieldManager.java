package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.EmptyFields;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.YieldingFieldManager;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Maintains an object's {@code metadata.managedFields} and performs server-side apply, like
 * upstream's field manager. Methods modify their arguments only where documented.
 */
public final class FieldManager {

    /** Metadata fields that have no owners. */
    private static final FieldSet UNMANAGED_FIELDS =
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

    /** The manager name for fields that existed before field ownership was tracked. */
    private static final String BEFORE_FIRST_APPLY = "before-first-apply";

    private final ApplyVersionConverter versions;
    private final WriteInfo writer;
    private final FieldSet ignored;

    /**
     * Identifies who makes a write, and when.
     *
     * @param subresource empty for the main resource
     * @param apiVersion the version of the written object
     * @param time RFC 3339, with second precision
     */
    public record WriteInfo(String manager, String subresource, String apiVersion, String time) {}

    /**
     * Creates a field manager for one write.
     *
     * @param ignored dotted paths of fields that the write cannot change, such as {@code status}
     */
    public FieldManager(ApplyVersionConverter versions, WriteInfo writer, String... ignored) {
        this.versions = versions;
        this.writer = writer;
        this.ignored = FieldSet.of(ignored);
    }

    /**
     * Updates field ownership for a write other than an apply. As upstream, removes all managed
     * fields if a list item lacks its keys or a conversion fails.
     *
     * @param live the current object, or null on create
     * @param object the new object; its {@code managedFields} are modified
     */
    public void update(@Nullable ObjectNode live, ObjectNode object) {
        update(live, object, null);
    }

    /**
     * Like {@link #update}, but such a write keeps the live object's managed fields, as since 1.37.
     */
    public void updateOrKeep(@Nullable ObjectNode live, ObjectNode object) {
        update(live, object, live);
    }

    private void update(
            @Nullable ObjectNode live, ObjectNode object, @Nullable ObjectNode fallback) {
        ManagedFields managedFields = managedFields(live, object);
        if (!managedFields.isEmpty() || live == null) {
            ObjectNode before = live == null ? empty(object) : withoutManagedFields(live);
            try {
                record(managedFields, before, withoutManagedFields(object), writer.manager());
            } catch (IllegalArgumentException | ApiException untrackable) {
                managedFields = ManagedFields.of(fallback);
            }
        }
        managedFields.writeTo(object);
    }

    /**
     * Returns the managed fields that the request sets or resets, or else the live object's.
     * Subresource writes always use the live object's.
     */
    private ManagedFields managedFields(@Nullable ObjectNode live, ObjectNode object) {
        JsonNode given = Json.at(object, "metadata", "managedFields");
        if (!writer.subresource().isEmpty()) {
            return ManagedFields.of(live);
        }
        if (isReset(given)) {
            return new ManagedFields();
        }
        ManagedFields own = ManagedFields.of(object);
        return own.isEmpty() ? ManagedFields.of(live) : own;
    }

    /** Returns whether the value is {@code []} or {@code [{}]}, which clears the managed fields. */
    private static boolean isReset(JsonNode given) {
        return given.isArray() && (given.isEmpty() || given.size() == 1 && given.get(0).isEmpty());
    }

    private void record(
            ManagedFields managedFields, ObjectNode live, ObjectNode object, String name) {
        FieldManagerIdentity self =
                FieldManagerIdentity.updater(name, writer.apiVersion(), writer.subresource());
        FieldComparison own = compare(live, object, writer.apiVersion());
        reconcileWithSchema(managedFields);
        removeChangedFields(
                managedFields,
                object,
                version ->
                        version.equals(writer.apiVersion()) ? own : compare(live, object, version),
                null,
                true);
        FieldSet taken = own.changed().recursiveDifference(ignored).difference(UNMANAGED_FIELDS);
        if (!taken.isEmpty()) {
            VersionedFieldSet before = managedFields.get(self);
            FieldSet all = before == null ? taken : before.fields().union(taken);
            managedFields.put(self, new VersionedFieldSet(all, writer.apiVersion(), writer.time()));
        }
        managedFields.mergeOldest();
    }

    /** Returns a shallow copy, which shares its values with the object. */
    private static ObjectNode withoutManagedFields(ObjectNode object) {
        ObjectNode copy = Json.object().setAll(object);
        ObjectNode metadata = copy.putObject("metadata");
        if (object.get("metadata") instanceof ObjectNode all) {
            metadata.setAll(all).remove("managedFields");
        }
        return copy;
    }

    /** Returns an object with only the fields that a built-in type always has. */
    private ObjectNode empty(ObjectNode like) {
        ObjectNode empty = Json.object();
        empty.set("apiVersion", like.path("apiVersion"));
        empty.set("kind", like.path("kind"));
        Schema schema = versioned(empty, writer.apiVersion()).schema();
        if (schema != null && !schema.definition().isEmpty()) {
            EmptyFields.normalize(empty, schema);
        }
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

    /**
     * Updates all managers' field sets to the current schema, which a CRD update or a new release
     * may have changed.
     */
    private void reconcileWithSchema(ManagedFields managedFields) {
        for (var owner : managedFields.all().entrySet()) {
            VersionedFieldSet owned = owner.getValue();
            // Look up the schema by converting an empty object to its own version, which never
            // calls a conversion webhook.
            ObjectNode own = Json.object().put("apiVersion", owned.apiVersion());
            TypedObject known = versions.convert(own, owned.apiVersion());
            if (known != null) {
                FieldSet fields =
                        FieldSetSchemaReconciler.reconcile(owned.fields(), known.schema());
                managedFields.put(owner.getKey(), owned.with(fields));
            }
        }
    }

    /**
     * Removes the changed and deleted fields from the managers that owned them.
     *
     * @param applier the manager that is applying, which keeps its fields; null for an update
     * @throws ApplyConflictException if another manager owns a changed field and the apply is not
     *     forced
     */
    private void removeChangedFields(
            ManagedFields managedFields,
            ObjectNode object,
            Function<String, FieldComparison> changesInVersion,
            @Nullable FieldManagerIdentity applier,
            boolean force) {
        Map<String, FieldComparison> comparisons = new HashMap<>();
        Map<FieldManagerIdentity, FieldSet> conflicts = new HashMap<>();
        for (var owner : managedFields.all().entrySet()) {
            String version = owner.getValue().apiVersion();
            if (owner.getKey().equals(applier)) {
                continue;
            }
            if (versions.convert(object, version) == null) {
                managedFields.remove(owner.getKey());
                continue;
            }
            FieldComparison changes = comparisons.computeIfAbsent(version, changesInVersion);
            FieldSet fields = owner.getValue().fields();
            FieldSet taken = fields.intersection(changes.changed());
            if (!taken.isEmpty() && !owner.getKey().name().equals(YieldingFieldManager.NAME)) {
                conflicts.put(owner.getKey(), taken);
            }
            managedFields.put(
                    owner.getKey(),
                    owner.getValue().with(fields.difference(taken).difference(changes.removed())));
        }
        if (!force && !conflicts.isEmpty()) {
            throw new ApplyConflictException(conflicts);
        }
    }

    /**
     * Performs a server-side apply. The {@code kubectl} manager may take over fields that still
     * have the value that client-side apply wrote.
     *
     * @param live the current object; on create, an object without fields
     * @param config the configuration, which is not modified
     * @param force whether to take over fields that other managers own
     * @return the merged object with its managed fields
     * @throws ApplyConflictException if the configuration changes fields that other managers own
     * @throws IllegalArgumentException if the configuration has undeclared or mistyped fields, or
     *     list items without distinct keys
     */
    public ObjectNode apply(ObjectNode live, ObjectNode config, boolean force) {
        if (!writer.manager().equals(LastAppliedAnnotation.MANAGER)) {
            return merge(live, config, force);
        }
        ObjectNode object = mergeOverLastApplied(live, config, force);
        // Update last-applied-configuration, which describes only the main resource.
        if (writer.subresource().isEmpty()) {
            LastAppliedAnnotation.update(object, config);
        }
        return object;
    }

    private ObjectNode mergeOverLastApplied(ObjectNode live, ObjectNode config, boolean force) {
        try {
            return merge(live, config, force);
        } catch (ApplyConflictException e) {
            TypedObject before = versioned(live, writer.apiVersion());
            ApplyConflictException left = e.without(LastAppliedAnnotation.unchangedFields(before));
            if (left != null) {
                throw left;
            }
            return merge(live, config, true);
        }
    }

    private ObjectNode merge(ObjectNode live, ObjectNode config, boolean force) {
        ManagedFields managedFields = ManagedFields.of(live);
        ObjectNode plain = withoutManagedFields(live).deepCopy();
        if (managedFields.isEmpty()) {
            record(managedFields, empty(live), plain, BEFORE_FIRST_APPLY);
        }
        reconcileWithSchema(managedFields);
        FieldManagerIdentity self =
                FieldManagerIdentity.applier(writer.manager(), writer.subresource());
        VersionedFieldSet last = managedFields.get(self);
        TypedObject retained = versioned(config, writer.apiVersion());
        ApplyConfigurationValidator.validate(config, retained.schema());
        FieldSet fields =
                FieldSetExtractor.of(config, retained.schema()).recursiveDifference(ignored);
        String before = last == null ? "" : last.time();
        managedFields.put(self, new VersionedFieldSet(fields, writer.apiVersion(), before));
        ObjectNode merged = StructuredMerge.merge(plain, config, retained.schema());
        ObjectNode object = last == null ? merged : prune(merged, managedFields, last);
        removeChangedFields(
                managedFields, object, version -> compare(plain, object, version), self, force);
        boolean changed = !FieldComparison.isEqual(plain, object);
        managedFields.put(
                self,
                new VersionedFieldSet(
                        fields.difference(UNMANAGED_FIELDS),
                        writer.apiVersion(),
                        changed ? writer.time() : before));
        managedFields.writeTo(object);
        return object;
    }

    /** Deletes fields that the manager no longer applies and that have no other owner. */
    private ObjectNode prune(
            ObjectNode merged, ManagedFields managedFields, VersionedFieldSet last) {
        TypedObject whole = versions.convert(merged, last.apiVersion());
        if (whole == null) {
            return merged;
        }
        TypedObject pruned = whole.without(whole.declared(last.fields()));
        Map<String, FieldSet> retained = new TreeMap<>();
        managedFields
                .all()
                .values()
                .forEach(owned ->
                        retained.merge(owned.apiVersion(), owned.fields(), FieldSet::union));
        for (var version : retained.entrySet()) {
            pruned = addBackOwnedFields(whole, pruned, version.getKey(), version.getValue());
        }
        TypedObject left = versioned(pruned.object(), last.apiVersion());
        FieldSet gone =
                whole.fields()
                        .difference(left.fields())
                        .intersection(whole.declared(last.fields()));
        return versioned(whole.without(gone).object(), writer.apiVersion()).object();
    }

    /** Restores the pruned fields that managers still own in the given API version. */
    private TypedObject addBackOwnedFields(
            TypedObject whole, TypedObject pruned, String apiVersion, FieldSet retained) {
        TypedObject all = versions.convert(whole.object(), apiVersion);
        TypedObject left = versions.convert(pruned.object(), apiVersion);
        return all == null || left == null
                ? pruned
                : all.without(all.fields().difference(left.fields().union(all.declared(retained))));
    }
}
