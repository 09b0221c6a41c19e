package dev.kaptan.api.engine.registry;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.SelectableFieldIndex;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.engine.storage.object.StoredJson;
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

/** The objects below one prefix of the store, with one cache for all versions that serve them. */
final class StoredResource implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoredResource.class);

    /** Upstream's {@code --event-ttl}. */
    private static final Duration EVENT_LIFE = Duration.ofHours(1);

    private final List<Kind> versions;
    private final StorageContext storage;
    private final String prefix;
    private final String resource;
    private final SelectableFieldIndex fields;
    private volatile @Nullable WatchCache cache;
    private volatile boolean closed;

    /**
     * @param versions that serve it, at least one
     */
    StoredResource(List<Kind> versions, StorageContext storage) {
        this.versions = List.copyOf(versions);
        this.storage = storage;
        this.prefix = "/registry/" + versions.getFirst().storagePath() + "/";
        this.resource = versions.getFirst().qualifiedResource();
        this.fields = new SelectableFieldIndex(versions);
    }

    /** Whether it is the resource of these very declarations. */
    boolean hasVersions(List<Kind> others) {
        boolean same = versions.size() == others.size();
        for (int i = 0; same && i < versions.size(); i++) {
            same = versions.get(i) == others.get(i);
        }
        return same;
    }

    /** An object of any version in another; null where one of both is not served. */
    @Nullable TypedObject convert(ObjectNode object, String apiVersion) {
        Kind from = version(object.path("apiVersion").asString(""));
        Kind to = version(apiVersion);
        if (from == null || to == null) {
            return null;
        }
        if (from == to) {
            return new TypedObject(object, to.schema());
        }
        StorageConversion served = from.strategy().storedForm();
        StorageConversion wanted = to.strategy().storedForm();
        ObjectNode stored = served == null ? object : served.toStored(object);
        return new TypedObject(wanted == null ? stored : wanted.fromStored(stored), to.schema());
    }

    private @Nullable Kind version(String apiVersion) {
        return versions.stream()
                .filter(kind -> kind.apiVersion().equals(apiVersion))
                .findFirst()
                .orElse(null);
    }

    String prefix() {
        return prefix;
    }

    SelectableFieldIndex fields() {
        return fields;
    }

    /** The cache, which starts to fill itself on first use. */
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

    /** The cache if it is filled already. */
    @Nullable WatchCache filledCache() {
        WatchCache started = cache;
        return started != null && !closed && started.ready() ? started : null;
    }

    private @Nullable CachedObject cached(Entry entry) {
        try {
            byte[] json = opened(entry);
            ObjectNode tree = Json.parseObject(json);
            boolean revised = versions.getFirst().strategy().revise(tree);
            return CachedObject.of(
                    fields,
                    entry.key(),
                    entry.modRevision(),
                    revised ? StoredJson.toStore(tree) : json,
                    tree);
        } catch (RuntimeException e) {
            if (e instanceof StoreException away
                    && away.reason() == StoreException.Reason.UNAVAILABLE) {
                throw e; // the object is there: nobody must take it for deleted
            }
            LOG.error("{} cannot be read and is left out: {}", entry.key(), e.toString());
            return null;
        }
    }

    private byte[] opened(Entry entry) {
        return storage.values().open(resource, entry.key(), entry.value());
    }

    @Nullable Entry get(String key) {
        return storage.store().get(key);
    }

    /** An object's JSON in its stored form, as its schema wants it today. */
    byte[] json(Entry entry) {
        byte[] json = opened(entry);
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
        return strategy.revise(tree) ? StoredJson.toStore(tree) : json;
    }

    WriteOutcome put(String key, byte[] json, long expected) {
        byte[] value = storage.values().seal(resource, key, json);
        return noted(
                versions.getFirst().kind().equals("Event")
                        ? storage.store().putExpiring(key, value, expected, EVENT_LIFE.toSeconds())
                        : storage.store().put(key, value, expected));
    }

    WriteOutcome delete(String key, long expected) {
        return noted(storage.store().delete(key, expected));
    }

    /** A cache that starts after the write lists what was written. */
    private WriteOutcome noted(WriteOutcome outcome) {
        WatchCache started = cache;
        if (started != null && outcome instanceof WriteOutcome.Done(long revision)) {
            started.wrote(revision);
        }
        return outcome;
    }

    boolean closed() {
        return closed;
    }

    /** Ends its watches; reads through the cache are refused from then on. */
    @Override
    public synchronized void close() {
        closed = true;
        WatchCache started = cache;
        if (started != null) {
            started.close();
        }
    }
}
