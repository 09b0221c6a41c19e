package dev.kaptan.observation.timeline;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Author;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** One thing that happened in a cluster. */
public sealed interface TimelineEntry {

    Instant time();

    /** Returns the name of the client or component. */
    String client();

    /** Returns what the client did, without values and generated names. */
    String action();

    /** Returns a line that is equal for repetitions. */
    default String summary() {
        return client() + ": " + action();
    }

    /** An injected fault, or a start or exit of the operator. */
    record Note(Instant time, String client, String action) implements TimelineEntry {}

    /** A write that left its object as it was. */
    record Unchanged(Instant time, String client, String request) implements TimelineEntry {
        @Override
        public String action() {
            return request + " changed nothing";
        }
    }

    /** A request that failed with an HTTP status code. */
    record Rejected(Instant time, String client, String request, int code, String message)
            implements TimelineEntry {
        @Override
        public String action() {
            return request + " failed with " + code;
        }

        @Override
        public String summary() {
            return client + ": " + action() + ": " + message;
        }
    }

    /** A change to a stored object. */
    final class Write implements TimelineEntry {
        private final Instant time;
        private final Author author;
        private final long revision;
        private final String key;
        private final byte @Nullable [] before;
        private final byte @Nullable [] after;
        private volatile @Nullable List<String> changedPaths;
        private volatile @Nullable String action;

        /**
         * The arrays are shared with the store, and must not change.
         *
         * @param revision that of the store after this write
         * @param before null for a creation
         * @param after null for a deletion
         */
        public Write(
                Instant time,
                Author author,
                long revision,
                String key,
                byte @Nullable [] before,
                byte @Nullable [] after) {
            this.time = time;
            this.author = author;
            this.revision = revision;
            this.key = key;
            this.before = before;
            this.after = after;
        }

        @Override
        public Instant time() {
            return time;
        }

        @Override
        public String client() {
            return author.name();
        }

        public Author author() {
            return author;
        }

        public long revision() {
            return revision;
        }

        public String key() {
            return key;
        }

        public boolean isCreation() {
            return before == null;
        }

        public boolean isDeletion() {
            return after == null;
        }

        @Override
        public String action() {
            if (action == null) {
                var object = object();
                var prefix = Json.text(object, "metadata", "generateName");
                var target =
                        prefix.isEmpty()
                                ? ObjectFields.describe(object)
                                : Json.text(object, "kind") + " " + prefix + "*";
                var paths = isCreation() || isDeletion() ? "" : " " + changedPaths();
                action = author.verb() + " " + target + paths;
            }
            return action;
        }

        /** Returns the keys of {@link #changes}, without computing them again. */
        public List<String> changedPaths() {
            if (changedPaths == null) {
                changedPaths = List.copyOf(changes().keySet());
            }
            return changedPaths;
        }

        /** Returns the object before this write, which must not be a creation. */
        public ObjectNode previous() {
            return Json.parseObject(Objects.requireNonNull(before));
        }

        /** Returns the newest state of the object. */
        public ObjectNode object() {
            return Json.parseObject(Objects.requireNonNull(after == null ? before : after));
        }

        /** Returns the changed fields by path. A deletion has none. */
        public SortedMap<String, FieldChange> changes() {
            var changes = new TreeMap<String, FieldChange>();
            if (after != null) {
                var old =
                        before == null
                                ? Map.<String, String>of()
                                : ObjectFields.of(Json.parseObject(before));
                var now = ObjectFields.of(Json.parseObject(after));
                ObjectFields.differing(old, now)
                        .forEach(path ->
                                changes.put(path, new FieldChange(old.get(path), now.get(path))));
            }
            return changes;
        }
    }

    /** A field's values as JSON; null if it is absent. */
    record FieldChange(@Nullable String before, @Nullable String after) {}
}
