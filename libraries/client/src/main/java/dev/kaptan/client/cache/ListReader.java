package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListMeta;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Decodes a list response item by item from the stream, without buffering the whole body. */
final class ListReader {
    private ListReader() {}

    /** One page of a list, with the resourceVersion from which a watch can start. */
    record ListChunk<T>(
            String resourceVersion,
            @Nullable String next,
            List<T> items,
            List<UndecodableObject> undecodable) {}

    /**
     * Reads one page of a list.
     *
     * @throws DatabindException if an item cannot be decoded; use {@link #readSkippingUndecodable}
     *     to find out which one
     */
    static <T extends HasMetadata> ListChunk<T> read(InputStream body, Class<T> type)
            throws IOException {
        return read(
                body,
                (parser, items, undecodable) -> {
                    items.add(InformerJsonMapper.MAPPER.readValue(parser, type));
                });
    }

    /** Like {@link #read}, but slower, and skips items that cannot be decoded as the type. */
    static <T extends HasMetadata> ListChunk<T> readSkippingUndecodable(
            InputStream body, Class<T> type) throws IOException {
        return read(
                body,
                (parser, items, undecodable) -> {
                    JsonNode item = InformerJsonMapper.MAPPER.readTree(parser);
                    try {
                        items.add(InformerJsonMapper.MAPPER.treeToValue(item, type));
                    } catch (DatabindException unfit) {
                        undecodable.add(UndecodableObject.of(item, type, unfit));
                    }
                });
    }

    /** Reads the item at the parser's current position. */
    private interface ItemReader<T> {
        void read(JsonParser parser, List<T> items, List<UndecodableObject> undecodable);
    }

    private static <T> ListChunk<T> read(InputStream body, ItemReader<T> reader)
            throws IOException {
        try (var parser = InformerJsonMapper.MAPPER.createParser(body)) {
            return read(parser, reader);
        } catch (DatabindException unfit) {
            throw unfit;
        } catch (JacksonException malformed) {
            throw new IOException("malformed list: " + malformed.getMessage(), malformed);
        }
    }

    private static <T> ListChunk<T> read(JsonParser parser, ItemReader<T> reader) {
        var meta = new ListMeta();
        List<T> items = new ArrayList<>();
        List<UndecodableObject> undecodable = new ArrayList<>();
        parser.nextToken();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "metadata" ->
                        meta = InformerJsonMapper.MAPPER.readValue(parser, ListMeta.class);
                case "items" -> readItems(parser, reader, items, undecodable);
                default -> parser.skipChildren();
            }
        }
        var next = meta.getContinue();
        return new ListChunk<>(
                meta.getResourceVersion(),
                next == null || next.isEmpty() ? null : next,
                items,
                undecodable);
    }

    private static <T> void readItems(
            JsonParser parser,
            ItemReader<T> reader,
            List<T> items,
            List<UndecodableObject> undecodable) {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            return;
        }
        while (parser.nextToken() == JsonToken.START_OBJECT) {
            reader.read(parser, items, undecodable);
        }
    }
}
