package dev.kaptan.api.engine.registry;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.StoredJsonCodec;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.apply.FieldManager;
import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Reads and writes the objects of one served version of a kind. All versions share the same storage
 * and cache.
 */
public final class ServedResource {

    private final Kind kind;
    private final StoredResource storedResource;
    private final @Nullable StorageConversion conversion;

    ServedResource(Kind kind, StoredResource storedResource) {
        this.kind = kind;
        this.storedResource = storedResource;
        this.conversion = kind.strategy().storageConversion();
    }

    public Kind kind() {
        return kind;
    }

    StoredResource stored() {
        return storedResource;
    }

    /** Returns whether the kind has changed or been removed, so that this instance is stale. */
    public boolean isRetired() {
        return storedResource.closed();
    }

    /**
     * Returns the storage key prefix for a namespace, or for all objects if the namespace is empty.
     */
    public String prefix(String namespace) {
        String prefix = storedResource.prefix();
        return namespace.isEmpty() || !kind.namespaced() ? prefix : prefix + namespace + "/";
    }

    public String key(String namespace, String name) {
        return prefix(namespace) + name;
    }

    /**
     * Builds the selection for a list or watch.
     *
     * @param namespace empty for all
     * @throws IllegalArgumentException if the version does not support a selected field
     */
    public ObjectSelection selection(String namespace, LabelSelector labels, FieldSelector fields) {
        return ObjectSelection.of(
                storedResource.fields(),
                kind,
                prefix(namespace) + selectedName(namespace, fields),
                labels,
                fields);
    }

    /**
     * Returns the object name that the field selector requires, to narrow the key range. Returns an
     * empty string if there is none or the request spans all namespaces.
     */
    private String selectedName(String namespace, FieldSelector fields) {
        return kind.namespaced() && namespace.isEmpty()
                ? ""
                : fields.requirements().stream()
                        .filter(each -> each.field().equals("metadata.name") && !each.negated())
                        .map(FieldSelector.Requirement::value)
                        .findFirst()
                        .orElse("");
    }

    /**
     * Returns the watch cache, which starts filling on first use and holds objects in their stored
     * form.
     */
    public WatchCache cache() {
        return storedResource.cache();
    }

    /**
     * Checks that a list may omit the objects that cannot be decrypted, and returns a warning if it
     * omits any. Only Secrets may be omitted (ADR 26), and not the one that a kubelet selects by
     * name, which it would take for deleted.
     *
     * @throws StoreException if the list must fail
     */
    public @Nullable String checkUndecryptable(ObjectSelection selection) {
        StoreException first = cache().undecryptable().firstFailureIn(selection);
        if (first == null) {
            return null;
        }
        if (selection.isByName() || !kind.qualifiedResource().equals("secrets")) {
            throw StoreException.rejected(String.valueOf(first.getMessage()), first);
        }
        return "the list omits unreadable Secrets (%d): %s"
                .formatted(cache().undecryptable().keysIn(selection).size(), first.getMessage());
    }

    /** Returns the revision of an object whose key is lost, and 0 for any other. */
    public long undecryptableRevision(String key) {
        Entry entry = storedResource.get(key);
        return entry != null && storedResource.isUndecryptable(entry) ? entry.modRevision() : 0;
    }

    /** Returns the stored objects as of a revision, or null if it is no longer retained. */
    public @Nullable CacheSnapshot exactly(long revision) {
        return storedResource.exactly(revision);
    }

    /** Converts a cached object to this version. */
    public CachedObject served(CachedObject cached) {
        return conversion == null || isServedForm(cached.stored())
                ? cached
                : cached.withBytes(StoredJsonCodec.toStore(conversion.fromStored(cached.tree())));
    }

    private boolean isServedForm(byte[] json) {
        return StoredJsonCodec.hasApiVersion(json, kind.apiVersion());
    }

    public List<CachedObject> served(List<CachedObject> cached) {
        if (conversion == null) {
            return cached;
        }
        List<CachedObject> others =
                cached.stream().filter(each -> !isServedForm(each.stored())).toList();
        if (others.isEmpty()) {
            return cached;
        }
        var converted =
                conversion.fromStored(others.stream().map(CachedObject::tree).toList()).iterator();
        return cached.stream()
                .map(each ->
                        isServedForm(each.stored())
                                ? each
                                : each.withBytes(StoredJsonCodec.toStore(converted.next())))
                .toList();
    }

    /**
     * Converts an object between versions of the kind; returns null if either version is unknown.
     */
    public @Nullable TypedObject convert(ObjectNode object, String apiVersion) {
        return storedResource.convert(object, apiVersion);
    }

    /** Returns the stable version if this is a beta version, otherwise this one. */
    public ServedResource stable() {
        Kind stable = kind.strategy().stableKind();
        return stable == null ? this : new ServedResource(stable, storedResource);
    }

    /** Converts an object of any served version to this one. */
    public ObjectNode convert(ObjectNode object) {
        return Objects.requireNonNull(convert(object, kind.apiVersion())).object();
    }

    private byte[] servedJson(Entry entry) {
        byte[] json = storedResource.json(entry);
        return conversion == null || isServedForm(json)
                ? json
                : StoredJsonCodec.toStore(conversion.fromStored(Json.parseObject(json)));
    }

    /**
     * Returns an object's latest JSON with its resourceVersion, or null if it does not exist. It
     * comes from the cache if that has reached the store's revision, and otherwise from the store.
     */
    public byte @Nullable [] json(String key) {
        CachedObject cached = storedResource.cachedIfCurrent(key);
        if (cached != null) {
            return served(cached).json().bytes();
        }
        Entry entry = storedResource.get(key);
        return entry == null
                ? null
                : StoredJsonCodec.withRevision(servedJson(entry), entry.modRevision());
    }

    /**
     * Returns the revision of an object in the cache, which starts filling if necessary. Returns 0
     * if the object is not cached.
     */
    public long cachedRevision(String key) {
        WatchCache cache = cache();
        CachedObject object = cache.ready() ? cache.any().get(key) : null;
        return object == null ? 0 : object.revision();
    }

    /** Reads an object's latest state from the store. */
    public @Nullable StoredObject read(String key) {
        Entry entry = storedResource.get(key);
        return entry == null ? null : stored(entry);
    }

    /**
     * Returns an object from the cache, or from the store if it is not cached. The result may be
     * stale, so use it as the base of a compare-and-set write.
     */
    public @Nullable StoredObject readCached(String key) {
        return readCachedIf(key, object -> true);
    }

    /**
     * Returns the cached object if the predicate accepts it, and otherwise reads it from the store,
     * so that a stale cache never causes a rejection.
     */
    public @Nullable StoredObject readCachedIf(String key, Predicate<ObjectNode> accepts) {
        WatchCache filled = storedResource.filledCache();
        CachedObject object = filled == null ? null : filled.any().get(key);
        if (object == null) {
            return read(key);
        }
        ObjectNode tree = served(object).tree();
        return accepts.test(tree) ? new StoredObject(tree, object.revision()) : read(key);
    }

    /**
     * Returns an object's labels without parsing the whole object, or {@code MissingNode} if it has
     * none. The labels come from the cache and may be slightly stale.
     */
    public JsonNode labels(String key) {
        WatchCache filled = storedResource.filledCache();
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
                StoredJsonCodec.fromStored(servedJson(entry), entry.modRevision()),
                entry.modRevision());
    }

    /**
     * Writes an object if its revision in the store is still {@code expected}. The result has the
     * object as it will be read.
     *
     * @param expected 0 if the object must not exist
     */
    public ConditionalWriteResult write(String key, ObjectNode object, long expected) {
        ObjectNode stored = toStored(object);
        byte[] json = StoredJsonCodec.clientObjectToStore(stored);
        ObjectNode read = readBack(stored, object);
        return toResult(storedResource.put(key, json, expected), read);
    }

    /** Returns an object as it would be read after a write, for a dry run. */
    public ObjectNode roundTrip(ObjectNode object) {
        return readBack(toStored(object), object);
    }

    private ObjectNode toStored(ObjectNode object) {
        return conversion == null ? object : conversion.toStored(object);
    }

    /** A read adds the defaults of the storage version, such as those of a dropped status. */
    private ObjectNode readBack(ObjectNode stored, ObjectNode written) {
        boolean coerced = kind.strategy().coerceStored(stored);
        return conversion != null && (coerced || conversion.isLossy())
                ? conversion.fromStored(stored)
                : written;
    }

    /**
     * Returns whether an update without changes must still be written, which storage version
     * migration relies on.
     */
    public boolean isStale(String key) {
        return storedResource.isStale(
                key,
                conversion == null
                        ? kind.apiVersion()
                        : conversion.group() + "/" + conversion.version());
    }

    /**
     * Writes a status that the API server itself has changed, as the field manager of upstream's.
     */
    public ConditionalWriteResult writeStatus(
            String key, ObjectNode object, StoredObject old, Instant now) {
        var writer =
                new WriteInfo(
                        "kube-apiserver",
                        "status",
                        kind().apiVersion(),
                        MetadataFields.format(now));
        new FieldManager(this::convert, writer).update(old.object(), object);
        return write(key, object, old.revision());
    }

    /** Deletes an object if its revision is still {@code expected}. */
    public ConditionalWriteResult delete(String key, ObjectNode object, long expected) {
        return toResult(storedResource.delete(key, expected), object);
    }

    private ConditionalWriteResult toResult(WriteOutcome outcome, ObjectNode object) {
        return switch (outcome) {
            case WriteOutcome.Done(long revision) -> {
                StoredJsonCodec.setRevision(object, revision);
                yield new ConditionalWriteResult.Done(new StoredObject(object, revision));
            }
            case WriteOutcome.Conflict(@Nullable Entry current) ->
                    new ConditionalWriteResult.Conflict(current == null ? null : stored(current));
        };
    }
}
