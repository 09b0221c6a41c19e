package dev.kaptan.api.engine.storage.identity;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.KeyValueStore.RangeResult;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileErrors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A store that serves only while it is the cluster's own. On any other, the controllers and the
 * nodes would take every object for deleted. It is checked again after each lost watch and before
 * each list, so also when it is replaced under a running server.
 */
public final class VerifiedStore extends ForwardingKeyValueStore {

    private static final Logger LOG = LoggerFactory.getLogger(VerifiedStore.class);

    private final ValueTransformer values;
    private final @Nullable Path file;
    private final String location;
    private final AtomicLong written = new AtomicLong();

    /** Counts the lost watches. The store is trusted while the last check has seen them all. */
    private final AtomicLong doubts = new AtomicLong(1);

    private volatile long verifiedAt;
    private volatile @Nullable StoreIdentity known;
    private volatile String lastRefusal = "";

    /**
     * @param file remembers the store between starts; null to remember it only while this runs. One
     *     in a read-only directory is only read
     * @param location names the store in messages, and differs if it has moved
     * @throws UserException if the file is damaged
     */
    public VerifiedStore(
            KeyValueStore store, ValueTransformer values, @Nullable Path file, String location) {
        super(store);
        this.values = values;
        this.file = file;
        this.location = location;
        try {
            known = file == null ? null : StoreIdentity.read(file);
        } catch (IOException e) {
            throw new UserException(FileErrors.message(e), e);
        }
    }

    /**
     * Checks the store, and adopts it if the cluster has none yet.
     *
     * @throws ForeignStoreException if it is another
     * @throws StoreException if it does not respond
     */
    public void verify() {
        long seen = doubts.get();
        var expected = known;
        var entry = super.get(StoreIdentity.KEY);
        StoreIdentity found = null;
        if (entry != null) {
            long revision =
                    expected != null && expected.location().equals(location)
                            ? expected.revision()
                            : super.currentRevision();
            found = new StoreIdentity(uidOf(entry), revision, location);
        }
        if (expected != null) {
            requireMatch(expected, found);
        }
        if (found != null && !found.equals(expected)) {
            remember(found);
        }
        verifiedAt = seen;
    }

    private void requireMatch(StoreIdentity expected, @Nullable StoreIdentity found) {
        var mismatch = expected.mismatch(found);
        if (mismatch == null) {
            return;
        }
        doubts.incrementAndGet();
        var own = expected.location();
        throw new ForeignStoreException(
                "the store at %s %s, and this cluster would lose its objects and Pods on it: use its own store%s, or copy that with kaptan migrate-state%s"
                        .formatted(
                                location,
                                mismatch,
                                own.isEmpty() || own.equals(location) ? "" : " at " + own,
                                file == null ? "" : ". To give them up, empty the file " + file));
    }

    private String uidOf(Entry entry) {
        try {
            return Json.text(
                    Json.parseObject(values.open("namespaces", entry.key(), entry.value())),
                    "metadata",
                    "uid");
        } catch (MalformedBodyException writtenByKubeApiServer) {
            return "unreadable";
        }
    }

    private synchronized void remember(StoreIdentity identity) {
        known = identity;
        try {
            if (file != null && Files.isWritable(file.toAbsolutePath().resolveSibling(""))) {
                identity.write(file);
            }
        } catch (IOException e) {
            LOG.warn("Failed to record the identity of the store: {}", FileErrors.message(e));
        }
    }

    private void requireOwn(boolean always) {
        if (!always && verifiedAt == doubts.get()) {
            return;
        }
        try {
            verify();
            lastRefusal = "";
        } catch (ForeignStoreException e) {
            var reason = String.valueOf(e.getMessage());
            if (!reason.equals(lastRefusal)) {
                lastRefusal = reason;
                LOG.error("Serving no request, because {}", reason);
            }
            throw StoreException.unavailable(reason, e);
        }
    }

    private WriteOutcome write(String key, Supplier<WriteOutcome> write) {
        requireOwn(false);
        var outcome = write.get();
        if (outcome instanceof WriteOutcome.Done(long revision)) {
            written.accumulateAndGet(revision, Math::max);
        }
        if (known == null && key.equals(StoreIdentity.KEY)) {
            verify();
        }
        return outcome;
    }

    @Override
    public @Nullable Entry get(String key) {
        requireOwn(false);
        return super.get(key);
    }

    @Override
    public RangeResult list(String prefix, @Nullable String startAfter, int limit, long revision) {
        requireOwn(revision == 0);
        return super.list(prefix, startAfter, limit, revision);
    }

    @Override
    public long currentRevision() {
        requireOwn(false);
        return super.currentRevision();
    }

    @Override
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        return write(key, () -> super.put(key, value, expectedModRevision));
    }

    @Override
    public WriteOutcome putExpiring(
            String key, byte[] value, long expectedModRevision, long ttlSeconds) {
        return write(key, () -> super.putExpiring(key, value, expectedModRevision, ttlSeconds));
    }

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        return write(key, () -> super.delete(key, expectedModRevision));
    }

    @Override
    public AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        requireOwn(false);
        return super.watch(
                prefix,
                startRevision,
                new Listener() {
                    @Override
                    public void events(long revision, List<Event> events) {
                        listener.events(revision, events);
                    }

                    @Override
                    public void progress(long revision) {
                        listener.progress(revision);
                    }

                    @Override
                    public void failed(StoreException cause) {
                        doubts.incrementAndGet();
                        listener.failed(cause);
                    }
                });
    }

    /**
     * Records the revision of the last write, by which a later start recognizes an outdated copy.
     */
    public void recordRevision() {
        var identity = known;
        if (identity != null && written.get() > 0) {
            remember(new StoreIdentity(identity.uid(), written.get(), location));
        }
    }

    @Override
    public void close() {
        recordRevision();
        super.close();
    }
}
