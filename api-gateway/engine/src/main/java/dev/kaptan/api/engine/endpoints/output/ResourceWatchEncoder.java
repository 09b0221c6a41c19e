package dev.kaptan.api.engine.endpoints.output;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.endpoints.output.OutputFormat.View;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.WatchEventEncoder;
import dev.kaptan.api.engine.storage.cache.WatchEventType;
import dev.kaptan.api.engine.storage.object.JsonWithResourceVersion;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.protobuf.ProtobufEncoder;
import dev.kaptan.api.model.status.Status;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

/** Encodes the watch events of one resource version in one format. */
public final class ResourceWatchEncoder implements WatchEventEncoder {

    private static final String INITIAL_EVENTS_END = "k8s.io/initial-events-end";

    private final ServedResource resource;
    private final Kind kind;
    private final OutputFormat format;
    private final Clock clock;
    private final boolean columns;
    private final @Nullable ProtobufEncoder protobuf;

    public ResourceWatchEncoder(ServedResource resource, OutputFormat format, Clock clock) {
        this(resource, format, clock, true);
    }

    private ResourceWatchEncoder(
            ServedResource resource, OutputFormat format, Clock clock, boolean columns) {
        this.columns = columns;
        this.resource = resource;
        this.kind = resource.kind();
        this.format = format;
        this.clock = clock;
        this.protobuf =
                format.syntax() == Syntax.PROTOBUF
                        ? ProtobufResponses.form(kind, format.view())
                        : null;
    }

    /**
     * Returns the encoder for all events but a watch's first, whose tables do not repeat the
     * columns.
     */
    public ResourceWatchEncoder forLaterEvents() {
        return columns && format.view() == View.TABLE
                ? new ResourceWatchEncoder(resource, format, clock, false)
                : this;
    }

    @Override
    public byte[] frame(WatchEventType type, CachedObject object) {
        CachedObject served = ResponseEncoder.decorated(resource.kind(), resource.served(object));
        if (protobuf != null) {
            return ProtobufEncoder.encodeWatchEvent(
                    type.name(), protobuf.encodeObject(served.json().bytes()));
        }
        return switch (format.view()) {
            case OBJECT -> frame(type, served.json());
            case METADATA -> frame(type, ObjectViews.partialMetadata(served.head()));
            case TABLE -> frame(type, table(served.revision(), served.tree()));
        };
    }

    private static byte[] frame(WatchEventType type, ObjectNode object) {
        return frame(type.name(), Json.bytes(object));
    }

    private static byte[] frame(WatchEventType type, JsonWithResourceVersion object) {
        byte[] head = head(type.name());
        byte[] frame = new byte[head.length + object.length() + 1];
        System.arraycopy(head, 0, frame, 0, head.length);
        object.copyTo(frame, head.length);
        frame[frame.length - 1] = '}';
        return frame;
    }

    private ObjectNode table(long revision, ObjectNode object) {
        ObjectNode metadata = Json.object().put("resourceVersion", Long.toString(revision));
        ObjectNode table =
                ObjectViews.table(kind, metadata, List.of(object), format.include(), clock);
        return columns ? table : table.putNull("columnDefinitions");
    }

    private static byte[] frame(String type, byte[] object) {
        byte[] head = head(type);
        byte[] frame = new byte[head.length + object.length + 1];
        System.arraycopy(head, 0, frame, 0, head.length);
        System.arraycopy(object, 0, frame, head.length, object.length);
        frame[frame.length - 1] = '}';
        return frame;
    }

    private static byte[] head(String type) {
        return ("{\"type\":\"" + type + "\",\"object\":").getBytes(US_ASCII);
    }

    @Override
    public byte[] bookmark(long revision, boolean initialEventsEnd) {

        ObjectNode object = Json.object();
        object.put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        ObjectNode metadata = object.putObject("metadata");
        metadata.put("resourceVersion", Long.toString(revision));
        if (initialEventsEnd) {
            metadata.putObject("annotations").put(INITIAL_EVENTS_END, "true");
        }
        kind.normalizeEmptyFields(object);
        if (protobuf != null) {
            return ProtobufEncoder.encodeWatchEvent(
                    "BOOKMARK", protobuf.encodeObject(Json.bytes(object)));
        }
        ObjectNode shown =
                switch (format.view()) {
                    case OBJECT -> object;
                    case METADATA -> ObjectViews.partialMetadata(object);
                    case TABLE -> table(revision, object);
                };
        return frame("BOOKMARK", Json.bytes(shown));
    }

    @Override
    public byte[] error(Status status) {
        return protobuf == null
                ? frame("ERROR", Json.bytes(status.toJson()))
                : ProtobufEncoder.encodeWatchEvent(
                        "ERROR", ProtobufResponses.document(status.toJson()));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ResourceWatchEncoder form
                && form.kind == kind
                && form.columns == columns
                && form.format.equals(format);
    }

    @Override
    public int hashCode() {
        return format.hashCode();
    }
}
