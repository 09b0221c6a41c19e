package dev.kaptan.api.model.protobuf;

import static java.nio.charset.StandardCharsets.US_ASCII;

import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.util.List;

/**
 * Encodes objects of one built-in kind as {@code application/vnd.kubernetes.protobuf}, which {@link
 * ProtobufDecoder} decodes. It streams the stored JSON without building a tree.
 *
 * @param definition the kind's OpenAPI definition, such as {@code io.k8s.api.core.v1.Pod}
 */
public record ProtobufEncoder(String apiVersion, String kind, String definition) {

    /** Encodes only the metadata of an object of any kind. */
    public static final ProtobufEncoder METADATA =
            new ProtobufEncoder(
                    "meta.k8s.io/v1",
                    "PartialObjectMetadata",
                    "io.k8s.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata");

    private static final String LIST_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta";
    private static final JsonFactory JSON = new JsonFactory();

    /** Encodes an object in its envelope, as used in responses and watch events. */
    public byte[] encodeObject(byte[] json) {
        var out = new ProtobufWireBuffer();
        begin(out, kind);
        out.open(ProtobufDecoder.RAW);
        write(definition, json, out);
        out.close();
        return out.toBytes();
    }

    /** Encodes the items of a list one at a time. Not thread-safe. */
    public final class ListItemEncoder {

        private static final int FIELD = 2;

        private final ProtobufWireBuffer out = new ProtobufWireBuffer();

        /**
         * Encodes one JSON item. The bytes belong after {@link ProtobufEncoder#encodeListHeader}.
         */
        public byte[] next(byte[] json) {
            out.clear();
            out.open(FIELD);
            write(definition, json, out);
            out.close();
            return out.toBytes();
        }
    }

    /**
     * Encodes the part of a list that precedes its items.
     *
     * @param metadata the ListMeta as JSON
     * @param items the items from {@link ListItemEncoder}; only their lengths are used
     */
    public byte[] encodeListHeader(String listKind, byte[] metadata, List<byte[]> items) {
        var meta = new ProtobufWireBuffer();
        meta.open(1);
        write(LIST_META, metadata, meta);
        meta.close();
        byte[] first = meta.toBytes();
        long length = first.length + items.stream().mapToLong(item -> item.length).sum();
        var out = new ProtobufWireBuffer();
        begin(out, listKind);
        out.lengthOnly(ProtobufDecoder.RAW, length);
        out.raw(first, 0, first.length);
        return out.toBytes();
    }

    /**
     * Encodes a watch event without its length prefix.
     *
     * @param object the encoded object in its envelope
     */
    public static byte[] encodeWatchEvent(String type, byte[] object) {
        var out = new ProtobufWireBuffer();
        out.bytes(1, type.getBytes(US_ASCII));
        out.open(2);
        out.bytes(1, object);
        out.close();
        return out.toBytes();
    }

    private void begin(ProtobufWireBuffer out, String writtenKind) {
        out.raw(ProtobufDecoder.MAGIC, 0, ProtobufDecoder.MAGIC.length);
        out.open(ProtobufDecoder.TYPE_META);
        out.text(1, apiVersion);
        out.text(2, writtenKind);
        out.close();
    }

    private static void write(String definition, byte[] json, ProtobufWireBuffer out) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            parser.nextToken();
            new JsonToProtobufWriter(parser, json, out)
                    .writeFields(MessageTypeRegistry.forDefinition(definition));
        }
    }
}
