package dev.kaptan.observation.timeline;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Author;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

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

    /**
     * A change to a stored object.
     *
     * @param before null for a creation
     * @param after null for a deletion
     */
    @SuppressWarnings("ArrayRecordComponent") // shared with the store and never compared
    record Write(
            Instant time,
            Author author,
            String key,
            byte @Nullable [] before,
            byte @Nullable [] after)
            implements TimelineEntry {

        @Override
        public String client() {
            return author.name();
        }

        @Override
        public String action() {
            var object = object();
            var prefix = Json.text(object, "metadata", "generateName");
            var target =
                    prefix.isEmpty()
                            ? ObjectFields.describe(object)
                            : Json.text(object, "kind") + " " + prefix + "*";
            var paths = before == null || after == null ? "" : " " + changes().keySet();
            return author.verb() + " " + target + paths;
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
                Stream.concat(old.keySet().stream(), now.keySet().stream())
                        .filter(path -> !Objects.equals(old.get(path), now.get(path)))
                        .forEach(path ->
                                changes.put(path, new FieldChange(old.get(path), now.get(path))));
            }
            return changes;
        }
    }

    /** A field's values as JSON; null if it is absent. */
    record FieldChange(@Nullable String before, @Nullable String after) {}
}
