package dev.kaptan.api.engine.registry;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.SelectableFieldIndex;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.engine.storage.object.StoredJsonCodec;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.StorageConversion;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The objects under one key prefix of the store, with one cache for all versions that serve them.
 */
final class StoredResource implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoredResource.class);

    /** Upstream's {@code --event-ttl}. */
    private static final Duration EVENT_TTL = Duration.ofHours(1);

    private final List<Kind> versions;
    private final StorageContext storage;
    private final String prefix;
    private final String resource;
    private final SelectableFieldIndex fields;
    private volatile @Nullable WatchCache cache;
    private volatile boolean closed;

    /** Creates the storage that the given API versions share. There must be at least one. */
    StoredResource(List<Kind> versions, StorageContext storage) {
        this.versions = List.copyOf(versions);
        this.storage = storage;
        this.prefix = "/registry/" + versions.getFirst().storagePath() + "/";
        this.resource = versions.getFirst().qualifiedResource();
        this.fields = new SelectableFieldIndex(versions);
    }

    /** Returns whether the resource was built from exactly these {@code Kind} instances. */
    boolean hasVersions(List<Kind> others) {
        boolean same = versions.size() == others.size();
        for (int i = 0; same && i < versions.size(); i++) {
            same = versions.get(i) == others.get(i);
        }
        return same;
    }

    /** Converts an object between versions; returns null if either version is unknown. */
    @Nullable TypedObject convert(ObjectNode object, String apiVersion) {
        Kind from = version(object.path("apiVersion").asString(""));
        Kind to = version(apiVersion);
        if (from == null || to == null) {
            return null;
        }
        if (from == to) {
            return new TypedObject(object, to.schema());
        }
        StorageConversion served = from.strategy().storageConversion();
        StorageConversion desired = to.strategy().storageConversion();
        ObjectNode stored = served == null ? object : served.toStored(object);
        return new TypedObject(desired == null ? stored : desired.fromStored(stored), to.schema());
    }

    private @Nullable Kind version(String apiVersion) {
        for (Kind kind : versions) {
            if (kind.apiVersion().equals(apiVersion)) {
                return kind;
            }
        }
        StorageConversion conversion = versions.getFirst().strategy().storageConversion();
        return conversion == null ? null : conversion.unserved(apiVersion);
    }

    String prefix() {
        return prefix;
    }

    SelectableFieldIndex fields() {
        return fields;
    }

    /** Returns the cache, which starts filling on first use. */
    WatchCache cache() {
        WatchCache started = cache;
        return started == null ? startCache() : started;
    }

    private synchronized WatchCache startCache() {
        WatchCache started = cache;
        if (started == null) {
            started =
                    WatchCache.start(
                            storage.store(),
                            storage.barrier(),
                            storage.events(),
                            prefix,
                            this::cached);
            cache = started;
            if (closed) {
                started.close();
            }
        }
        return started;
    }

    /**
     * Returns the state at a revision, or null if it is no longer retained. Each change of a CRD
     * starts a new cache, so earlier states of custom resources come from the store.
     */
    @Nullable CacheSnapshot exactly(long revision) {
        CacheSnapshot state = cache().exactly(revision);
        boolean custom = versions.getFirst().strategy().customSchema() != null;
        return state == null && custom && cache().startedAfter(revision)
                ? CacheSnapshot.read(storage.store(), prefix, revision, this::cached)
                : state;
    }

    /** Returns the cached object if it is provably the latest, otherwise null. */
    @Nullable CachedObject cachedIfCurrent(String key) {
        WatchCache started = cache;
        return started == null ? null : started.getIfCurrent(key);
    }

    /** Returns the cache if it has already synced, otherwise null. */
    @Nullable WatchCache filledCache() {
        WatchCache started = cache;
        return started != null && !closed && started.ready() ? started : null;
    }

    private @Nullable CachedObject cached(Entry entry) {
        try {
            byte[] json = decrypt(entry);
            KindStrategy strategy = versions.getFirst().strategy();
            ObjectNode tree =
                    strategy.customSchema() == null ? fields.parse(json) : Json.parseObject(json);
            boolean revised = strategy.coerceStored(tree);
            return CachedObject.of(
                    fields,
                    entry.key(),
                    entry.modRevision(),
                    revised ? StoredJsonCodec.toStore(tree) : json,
                    tree);
        } catch (RuntimeException e) {
            if (e instanceof StoreException) {
                throw e; // the object exists, so it must not be treated as deleted
            }
            LOG.error("{} cannot be read and is left out: {}", entry.key(), e.toString());
            return null;
        }
    }

    /** Returns whether an entry's key is lost, rather than briefly unavailable. */
    boolean isUndecryptable(Entry entry) {
        try {
            decrypt(entry);
            return false;
        } catch (StoreException e) {
            return e.reason() == StoreException.Reason.REJECTED;
        }
    }

    private byte[] decrypt(Entry entry) {
        return storage.values().open(resource, entry.key(), entry.value());
    }

    @Nullable Entry get(String key) {
        return storage.store().get(key);
    }

    /**
     * Returns an entry's decrypted JSON in its storage version. A custom resource is also pruned
     * and defaulted with its current schema.
     */
    byte[] json(Entry entry) {
        byte[] json = decrypt(entry);
        KindStrategy strategy = versions.getFirst().strategy();
        if (strategy.customSchema() == null) {
            return json;
        }
        WatchCache filled = filledCache();
        CachedObject known = filled == null ? null : filled.any().get(entry.key());
        if (known != null && known.revision() == entry.modRevision()) {
            return known.stored();
        }
        ObjectNode tree = Json.parseObject(json);
        return strategy.coerceStored(tree) ? StoredJsonCodec.toStore(tree) : json;
    }

    /**
     * Returns whether rewriting an unchanged object would change its storage version, its stored
     * fields or its encryption.
     */
    boolean isStale(String key, String storageApiVersion) {
        KindStrategy strategy = versions.getFirst().strategy();
        boolean custom = strategy.customSchema() != null;
        Entry entry = custom || storage.values() != ValueTransformer.PLAIN ? get(key) : null;
        if (entry == null) {
            return false;
        }
        if (storage.values().isStale(resource, key, entry.value())) {
            return true;
        }
        if (!custom) {
            return false;
        }
        ObjectNode tree = Json.parseObject(decrypt(entry));
        return !Json.text(tree, "apiVersion").equals(storageApiVersion)
                || strategy.coerceStored(tree);
    }

    WriteOutcome put(String key, byte[] json, long expected) {
        byte[] value = storage.values().seal(resource, key, json);
        return write(() ->
                versions.getFirst().kind().equals("Event")
                        ? storage.store().putExpiring(key, value, expected, EVENT_TTL.toSeconds())
                        : storage.store().put(key, value, expected));
    }

    WriteOutcome delete(String key, long expected) {
        return write(() -> storage.store().delete(key, expected));
    }

    /**
     * Reports a successful write's revision to the cache, if the cache has started. Otherwise the
     * cache's initial list will include the write.
     */
    private WriteOutcome write(Supplier<WriteOutcome> write) {
        long before = storage.barrier().newestSeen();
        WriteOutcome outcome = write.get();
        WatchCache started = cache;
        if (outcome instanceof WriteOutcome.Done(long revision)) {
            storage.barrier().observe(before, revision);
            if (started != null) {
                started.recordWrite(revision);
            }
        }
        return outcome;
    }

    boolean closed() {
        return closed;
    }

    /** Ends all watches. Later reads through the cache are rejected. */
    @Override
    public synchronized void close() {
        closed = true;
        WatchCache started = cache;
        if (started != null) {
            started.close();
        }
    }
}
