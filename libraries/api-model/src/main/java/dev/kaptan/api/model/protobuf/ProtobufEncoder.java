package dev.kaptan.api.model.protobuf;

import static java.nio.charset.StandardCharsets.US_ASCII;

import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.util.List;

/**
 * How objects of one built-in kind are written for clients that ask for {@code application/vnd.kubernetes.protobuf}; {@link ProtobufDecoder} reads the same. Objects go in as the JSON that is stored, and no tree is made of them.
 * @param definition of the kind, {@code io.k8s.api.core.v1.Pod}
 */
public record ProtobufEncoder(String apiVersion, String kind, String definition) {

    /** An object's metadata alone, whatever its kind. */
    public static final ProtobufEncoder METADATA =
            new ProtobufEncoder(
                    "meta.k8s.io/v1",
                    "PartialObjectMetadata",
                    "io.k8s.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata");

    private static final String LIST_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta";
    private static final JsonFactory JSON = new JsonFactory();

    /** An object in its envelope, as a response is and as a watch event holds it. */
    public byte[] object(byte[] json) {
        var out = new ProtobufWireBuffer();
        begin(out, kind);
        out.open(ProtobufDecoder.RAW);
        write(definition, json, out);
        out.close();
        return out.toBytes();
    }

    /** Writes the items of a list, one after the other. Not thread-safe. */
    public final class ListItemEncoder {

        private static final int FIELD = 2;

        private final ProtobufWireBuffer out = new ProtobufWireBuffer();

        /**
         * The next item, as {@link ProtobufEncoder#list} wants it.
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
     * What stands before the items of a list.
     * @param metadata ListMeta as JSON
     * @param items what {@link ListItemEncoder} made of the objects
     */
    public byte[] list(String listKind, byte[] metadata, List<byte[]> items) {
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
     * A watch event, without the length that goes before it on the wire.
     *
     * @param object in its envelope
     */
    public static byte[] event(String type, byte[] object) {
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
            new JsonToProtobufWriter(parser, json, out).fields(MessageTypeRegistry.ofDefinition(definition));
        }
    }
}
