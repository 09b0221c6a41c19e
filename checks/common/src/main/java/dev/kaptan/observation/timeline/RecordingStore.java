package dev.kaptan.observation.timeline;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Author;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds every write of a store to a timeline, with the author of the current request. */
public final class RecordingStore extends ForwardingKeyValueStore {

    /** Objects that change all the time, and the API server's own bookkeeping. */
    private static final Pattern UNRECORDED =
            Pattern.compile("/registry/(events|leases|masterleases|ranges|ipaddresses)/.*");

    private final Timeline timeline;
    private final Consumer<Supplier<ObjectNode>> listener;
    private final ThreadLocal<Author> currentAuthor = new ThreadLocal<>();
    private volatile boolean recording;

    /**
     * @param listener gets each object that is about to be stored, which is parsed only if it asks
     */
    public RecordingStore(
            KeyValueStore store, Timeline timeline, Consumer<Supplier<ObjectNode>> listener) {
        super(store);
        this.listener = listener;
        this.timeline = timeline;
    }

    /** Starts to record. Earlier writes are the API server's bootstrap objects. */
    public void startRecording() {
        recording = true;
    }

    /** Runs an action, and attributes its writes on this thread to an author. */
    public <T> T as(Author author, Supplier<T> action) {
        currentAuthor.set(author);
        try {
            return action.get();
        } finally {
            currentAuthor.remove();
        }
    }

    /** Returns the current objects of all kinds. */
    public Stream<ObjectNode> objects() {
        return entries().map(entry -> Json.parseObject(entry.value()));
    }

    private Stream<Entry> entries() {
        return list("/registry/", null, 0, 0).entries().stream()
                .filter(entry -> isObject(entry.value()));
    }

    private static boolean isObject(byte[] value) {
        return value.length > 0 && value[0] == '{';
    }

    /**
     * Writes the object with this UID again as it is, as a storage migration does. Not recorded.
     */
    public void rewrite(String uid) {
        entries()
                .filter(entry ->
                        Json.text(Json.parseObject(entry.value()), "metadata", "uid").equals(uid))
                .forEach(entry -> super.put(entry.key(), entry.value(), entry.modRevision()));
    }

    @Override
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        if (isObject(value)) {
            listener.accept(() -> Json.parseObject(value));
        }
        return record(key, value, () -> super.put(key, value, expectedModRevision));
    }

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        return record(key, null, () -> super.delete(key, expectedModRevision));
    }

    private synchronized WriteOutcome record(
            String key, byte @Nullable [] after, Supplier<WriteOutcome> write) {
        if (!recording || UNRECORDED.matcher(key).matches()) {
            return write.get();
        }
        var before = get(key);
        var outcome = write.get();
        if (outcome instanceof WriteOutcome.Done done) {
            var author =
                    Objects.requireNonNullElseGet(
                            currentAuthor.get(), () -> new Author("apiserver", true, "write"));
            timeline.write(
                    author, done.revision(), key, before == null ? null : before.value(), after);
        }
        return outcome;
    }
}
