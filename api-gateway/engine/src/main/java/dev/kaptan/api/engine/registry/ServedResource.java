package dev.kaptan.api.engine.registry;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.engine.storage.object.StoredJson;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Predicate;

/** Objects as one version serves them; versions of a kind share what is stored and cached. */
public final class ServedResource {

    private final Kind kind;
    private final StoredResource stored;
    private final @Nullable StorageConversion form;

    ServedResource(Kind kind, StoredResource stored) {
        this.kind = kind;
        this.stored = stored;
        this.form = kind.strategy().storedForm();
    }

    public Kind kind() {
        return kind;
    }

    StoredResource stored() {
        return stored;
    }

    /** Whether its kind changed or went, so that its cache hears of nothing any more. */
    public boolean retired() {
        return stored.closed();
    }

    /** The prefix of all keys, or of those of one namespace where it is not empty. */
    public String prefix(String namespace) {
        String prefix = stored.prefix();
        return namespace.isEmpty() || !kind.namespaced() ? prefix : prefix + namespace + "/";
    }

    public String key(String namespace, String name) {
        return prefix(namespace) + name;
    }

    /**
     * What a list or watch is about.
     *
     * @param namespace empty for all
     * @throws IllegalArgumentException where the version has no such field
     */
    public ObjectSelection selection(String namespace, LabelSelector labels, FieldSelector fields) {
        return ObjectSelection.of(
                stored.fields(), kind, prefix(namespace) + only(namespace, fields), labels, fields);
    }

    /**
     * The name that all selected objects have, so that no others are looked at; empty where there
     * is none, or objects of that name are in several namespaces.
     */
    private String only(String namespace, FieldSelector fields) {
        return kind.namespaced() && namespace.isEmpty()
                ? ""
                : fields.requirements().stream()
                        .filter(each -> each.field().equals("metadata.name") && !each.negated())
                        .map(FieldSelector.Requirement::value)
                        .findFirst()
                        .orElse("");
    }

    /** The cache, which starts to fill itself on first use. It holds objects as they are stored. */
    public WatchCache cache() {
        return stored.cache();
    }

    /** An object of the cache as this version serves it. */
    public CachedObject served(CachedObject cached) {
        return form == null || isServedForm(cached.stored())
                ? cached
                : cached.as(StoredJson.toStore(form.fromStored(cached.tree())));
    }

    private boolean isServedForm(byte[] json) {
        return StoredJson.isIn(json, kind.apiVersion());
    }

    public List<CachedObject> served(List<CachedObject> cached) {
        if (form == null) {
            return cached;
        }
        List<CachedObject> others =
                cached.stream().filter(each -> !isServedForm(each.stored())).toList();
        if (others.isEmpty()) {
            return cached;
        }
        var converted =
                form.fromStored(others.stream().map(CachedObject::tree).toList()).iterator();
        return cached.stream()
                .map(each ->
                        isServedForm(each.stored())
                                ? each
                                : each.as(StoredJson.toStore(converted.next())))
                .toList();
    }

    /** An object of any version of the kind in another; null where one of both is not served. */
    public @Nullable TypedObject convert(ObjectNode object, String apiVersion) {
        return stored.convert(object, apiVersion);
    }

    private byte[] servedJson(Entry entry) {
        byte[] json = stored.json(entry);
        return form == null || isServedForm(json)
                ? json
                : StoredJson.toStore(form.fromStored(Json.parseObject(json)));
    }

    /** The newest JSON of an object, from the store, with its resourceVersion; null if none. */
    public byte @Nullable [] json(String key) {
        Entry entry = stored.get(key);
        return entry == null
                ? null
                : StoredJson.withRevision(servedJson(entry), entry.modRevision());
    }

    /** The newest state of an object, from the store. */
    public @Nullable StoredObject read(String key) {
        Entry entry = stored.get(key);
        return entry == null ? null : stored(entry);
    }

    /**
     * A state of an object to base a compare-and-set write on: that of the cache where it has one,
     * which may be a moment old, else that of the store.
     */
    public @Nullable StoredObject base(String key) {
        return accepted(key, object -> true);
    }

    /**
     * The state of the cache where that is accepted, else the newest, whatever it is: so that no
     * request is refused for a state that is a moment old.
     */
    public @Nullable StoredObject accepted(String key, Predicate<ObjectNode> accepts) {
        WatchCache filled = stored.filledCache();
        CachedObject object = filled == null ? null : filled.any().get(key);
        if (object == null) {
            return read(key);
        }
        ObjectNode tree = served(object).tree();
        return accepts.test(tree) ? new StoredObject(tree, object.revision()) : read(key);
    }

    /**
     * The labels of an object as the cache knows them, without reading the whole object; missing
     * where there are none. The cache may be a moment behind.
     */
    public JsonNode labels(String key) {
        WatchCache filled = stored.filledCache();
        CachedObject object = filled == null ? null : filled.any().get(key);
        if (object == null) {
            StoredObject newest = read(key);
            return newest == null
                    ? MissingNode.getInstance()
                    : Json.at(newest.object(), "metadata", "labels");
        }
        ObjectNode labels = object.labels();
        return labels == null ? MissingNode.getInstance() : labels;
    }

    private StoredObject stored(Entry entry) {
        return new StoredObject(
                StoredJson.fromStored(servedJson(entry), entry.modRevision()),
                entry.modRevision());
    }

    /**
     * Writes an object if its revision in the store is still {@code expected}.
     *
     * @param expected 0 where there must be none
     */
    public ConditionalWriteResult write(String key, ObjectNode object, long expected) {
        byte[] json = StoredJson.written(form == null ? object : form.toStored(object));
        return written(stored.put(key, json, expected), object);
    }

    /** Deletes an object if its revision is still {@code expected}. */
    public ConditionalWriteResult delete(String key, ObjectNode object, long expected) {
        return written(stored.delete(key, expected), object);
    }

    private ConditionalWriteResult written(WriteOutcome outcome, ObjectNode object) {
        return switch (outcome) {
            case WriteOutcome.Done(long revision) -> {
                StoredJson.setRevision(object, revision);
                yield new ConditionalWriteResult.Done(new StoredObject(object, revision));
            }
            case WriteOutcome.Conflict(@Nullable Entry current) ->
                    new ConditionalWriteResult.Conflict(current == null ? null : stored(current));
        };
    }
}
