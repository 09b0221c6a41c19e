package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;

import java.io.IOException;

/** One event in a watch stream. */
sealed interface WatchEvent<T> {
    /** The object was added or modified. */
    record AddedOrModified<T>(T object) implements WatchEvent<T> {}

    /** The object was deleted, or no longer matches the selector. */
    record Deleted<T>(T object) implements WatchEvent<T> {}

    /**
     * The object changed or was deleted, and its state cannot be decoded.
     *
     * @param deleted whether it was deleted
     */
    record DecodeFailed<T>(UndecodableObject object, boolean deleted) implements WatchEvent<T> {}

    /** No changes occurred up to this resourceVersion. */
    record Bookmark<T>(String resourceVersion) implements WatchEvent<T> {}

    /**
     * Parses one line of a watch stream.
     *
     * @throws ListWatchException if the line is an ERROR event
     * @throws IOException if the line is not a watch event
     */
    static <T extends HasMetadata> WatchEvent<T> parse(byte[] line, Class<T> type)
            throws IOException {
        try (var parser = InformerJsonMapper.MAPPER.createParser(line)) {
            parser.nextToken();
            if (!"type".equals(parser.nextName())) {
                throw new IOException("a watch event must start with its type");
            }
            var eventType = parser.nextStringValue();
            expectObject(parser);
            return read(parser, eventType, type);
        } catch (DatabindException unfit) {
            return unreadable(line, type, unfit);
        } catch (JacksonException malformed) {
            throw new IOException("malformed watch event: " + malformed.getMessage(), malformed);
        }
    }

    private static <T> WatchEvent<T> unreadable(
            byte[] line, Class<T> type, DatabindException cause) {
        var event = InformerJsonMapper.MAPPER.readTree(line);
        return new DecodeFailed<>(
                UndecodableObject.of(event.path("object"), type, cause),
                event.path("type").asString("").equals("DELETED"));
    }

    private static void expectObject(JsonParser parser) throws IOException {
        if (!"object".equals(parser.nextName()) || parser.nextToken() != JsonToken.START_OBJECT) {
            throw new IOException("a watch event must have an object after its type");
        }
    }

    private static <T extends HasMetadata> WatchEvent<T> read(
            JsonParser parser, String eventType, Class<T> type) throws IOException {
        if (eventType.equals("ERROR")) {
            var status = InformerJsonMapper.MAPPER.readValue(parser, Status.class);
            throw new ListWatchException(status.getCode(), status.getMessage());
        }
        var object = InformerJsonMapper.MAPPER.readValue(parser, type);
        return switch (eventType) {
            case "ADDED", "MODIFIED" -> new AddedOrModified<>(object);
            case "DELETED" -> new Deleted<>(object);
            case "BOOKMARK" -> new Bookmark<>(object.getMetadata().getResourceVersion());
            default -> throw new IOException("unknown watch event type '" + eventType + "'");
        };
    }
}
