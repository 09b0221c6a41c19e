package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.PartialJson;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.SelectableField;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.collection.LossyInterner;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The selectable fields of all versions of a resource, in the order of the values in {@link
 * CachedObject#fields}. A field that is identical in several versions appears once.
 */
public final class SelectableFieldIndex {

    private static final Logger LOG = LoggerFactory.getLogger(SelectableFieldIndex.class);

    /**
     * A selectable field.
     *
     * @param form converts a stored object to the field's API version; null if no conversion is
     *     needed
     */
    private record IndexedField(@Nullable StorageConversion form, SelectableField field) {
        static IndexedField of(Kind version, SelectableField field) {
            boolean inEveryForm = field.label().startsWith("metadata.");
            return new IndexedField(
                    inEveryForm ? null : version.strategy().storageConversion(), field);
        }
    }

    private final List<IndexedField> columns;

    /** The fields that selectors read; null if a conversion needs the whole object. */
    private final @Nullable ObjectNode mask;

    public SelectableFieldIndex(List<Kind> versions) {
        this.columns =
                versions.stream()
                        .flatMap(version ->
                                version.selectableFields().stream()
                                        .map(field -> IndexedField.of(version, field)))
                        .distinct()
                        .toList();
        this.mask = columns.stream().anyMatch(each -> each.form() != null) ? null : maskOf(columns);
    }

    private static ObjectNode maskOf(List<IndexedField> columns) {
        ObjectNode mask = Json.object();
        Json.ensureObject(mask, "metadata", "labels");
        columns.stream()
                .flatMap(each -> each.field().paths().stream())
                .forEach(path -> Json.ensureObject(mask, path.split("\\.")));
        return mask;
    }

    /** Parses at least the labels and the selectable fields of a stored object. */
    public ObjectNode parse(byte[] stored) {
        return mask == null ? Json.parseObject(stored) : PartialJson.only(stored, mask);
    }

    /** Returns the object's values for all selectable fields, in index order. */
    List<String> valuesOf(ObjectNode stored) {
        Map<StorageConversion, ObjectNode> converted = new HashMap<>();
        var values = new ArrayList<String>(columns.size());
        for (IndexedField indexedField : columns) {
            StorageConversion form = indexedField.form();
            ObjectNode object =
                    form == null
                            ? stored
                            : converted.computeIfAbsent(form, each -> served(each, stored));
            values.add(LossyInterner.SHARED.intern(indexedField.field().valueOf(object)));
        }
        return List.copyOf(values);
    }

    /**
     * Converts a stored object to a served version. Returns an empty object on failure, so that
     * selectors on other fields still work.
     */
    private static ObjectNode served(StorageConversion form, ObjectNode stored) {
        try {
            return form.fromStored(stored);
        } catch (ApiException e) {
            LOG.warn("Failed to read the selectable fields of an object: {}", e.getMessage());
            return Json.object();
        }
    }

    /**
     * Returns the position of a selectable field of the given API version.
     *
     * @throws IllegalArgumentException if the version has no such field
     */
    int indexOf(Kind version, String label) {
        SelectableField field = version.selectableField(label);
        int place = field == null ? -1 : columns.indexOf(IndexedField.of(version, field));
        if (place < 0) {
            throw new IllegalArgumentException("field label not supported: " + label);
        }
        return place;
    }
}
