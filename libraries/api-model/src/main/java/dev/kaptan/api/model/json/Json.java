package dev.kaptan.api.model.json;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses and writes JSON and provides shorthand accessors for trees. All methods are thread-safe.
 */
public final class Json {

    private static final JsonMapper MAPPER =
            JsonMapper.builder()
                    .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .build();
    private static final ObjectReader READER = MAPPER.readerFor(JsonNode.class);
    private static final ObjectReader STRICT =
            READER.with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);
    private static final ObjectWriter WRITER = MAPPER.writer();

    /** The nesting depth reserved for wrapping an object in a List, Table or AdmissionReview. */
    private static final int MAX_WRAPPER_DEPTH = 10;

    private static final ObjectWriter EMBEDDABLE =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamWriteConstraints(
                                            StreamWriteConstraints.builder()
                                                    .maxNestingDepth(
                                                            StreamReadConstraints.DEFAULT_MAX_DEPTH
                                                                    - MAX_WRAPPER_DEPTH)
                                                    .build())
                                    .build())
                    .build()
                    .writer();

    /** The first byte of the UTF-8 byte order mark, which Jackson skips but upstream rejects. */
    private static final byte BYTE_ORDER_MARK = (byte) 0xef;

    private Json() {}

    /**
     * Parses a complete document. If a field occurs twice, the last one wins.
     *
     * @throws MalformedBodyException if the text is not JSON, with the line, column and offset
     */
    public static JsonNode parse(byte[] json) {
        try {
            return readDocument(READER, json);
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    private static JsonNode readDocument(ObjectReader reader, byte[] json) {
        JsonNode tree;
        try {
            tree = reader.readTree(json);
        } catch (NumberFormatException e) { // Jackson does not wrap it
            throw MalformedBodyException.of("the exponent of a number is out of range");
        }
        if (json.length > 0 && json[0] == BYTE_ORDER_MARK) {
            throw new MalformedBodyException("a byte order mark is no JSON", 0);
        }
        if (tree.isMissingNode()) {
            throw new MalformedBodyException("unexpected end of JSON input", 0);
        }
        return hasSurrogateEscape(json) ? GoValueNormalizer.replaceLoneSurrogates(tree) : tree;
    }

    private static boolean hasSurrogateEscape(byte[] json) {
        for (int i = 0; i < json.length - 3; i++) {
            if (json[i] == '\\') {
                if (json[i + 1] == 'u' && (json[i + 2] | 0x20) == 'd') {
                    return true;
                }
                i++;
            }
        }
        return false;
    }

    /**
     * Like {@link #parse(byte[])}, but merges the object values of duplicate fields, as Go does
     * when it decodes into a struct.
     */
    public static JsonNode parseMerging(byte[] json) {
        try {
            return readDocument(STRICT, json);
        } catch (MismatchedInputException e) {
            JsonNode plain = parse(json);
            try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
                parser.nextToken();
                return plain.isContainer() ? MergingJsonReader.read(parser) : plain;
            }
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    /** Like {@link #parse(byte[])}, for a string. */
    public static JsonNode parse(String json) {
        return parse(json.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /** Parses a document that must be an object. */
    public static ObjectNode parseObject(byte[] json) {
        if (parse(json) instanceof ObjectNode object) {
            return object;
        }
        throw new MalformedBodyException("the document is not a JSON object", 0);
    }

    /**
     * A duplicate or unknown field to report to the user.
     *
     * @param path for example {@code spec.containers[0].image}
     * @param duplicate whether the field already occurred in the same object
     */
    public record FlaggedField(String path, boolean duplicate) {}

    /** Returns the duplicate fields and the fields listed in {@code paths}, in document order. */
    public static List<FlaggedField> flaggedFields(byte[] json, Set<String> paths) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
            return DuplicateFieldScanner.scan(parser, paths);
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    static final JsonFactory FACTORY = new JsonFactory();

    /** Serializes a tree as compact UTF-8. */
    public static byte[] bytes(JsonNode tree) {
        return WRITER.writeValueAsBytes(tree);
    }

    /**
     * Like {@link #bytes}, but reserves nesting depth so that the object can still be parsed inside
     * a List.
     *
     * @throws MalformedBodyException if the object is nested too deeply
     */
    public static byte[] embeddableBytes(JsonNode tree) {
        try {
            return EMBEDDABLE.writeValueAsBytes(tree);
        } catch (JacksonException e) {
            throw MalformedBodyException.of("exceeded max depth");
        }
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /**
     * Returns a JSON number of the type that the parser would create, because Jackson's IntNode
     * never equals a LongNode.
     */
    public static JsonNode number(long value) {
        boolean small = value >= Integer.MIN_VALUE && value <= Integer.MAX_VALUE;
        return small
                ? JsonNodeFactory.instance.numberNode((int) value)
                : JsonNodeFactory.instance.numberNode(value);
    }

    /** Returns the value at a path of field names, or a {@code MissingNode} if it is absent. */
    public static JsonNode at(JsonNode tree, String... path) {
        JsonNode node = tree;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }

    /** Returns the string at a path, or an empty string. */
    public static String text(JsonNode tree, String... path) {
        return at(tree, path).asString("");
    }

    /** Returns the object at a path, or null. */
    public static @Nullable ObjectNode objectAt(JsonNode tree, String... path) {
        return at(tree, path) instanceof ObjectNode object ? object : null;
    }

    /** Returns the object elements of the array at a path. */
    public static List<ObjectNode> objectsAt(JsonNode tree, String... path) {
        var found = new ArrayList<ObjectNode>();
        for (JsonNode element : at(tree, path)) {
            if (element instanceof ObjectNode object) {
                found.add(object);
            }
        }
        return found;
    }

    /**
     * Returns the object at a path, creating it if it is missing or null. Modifies {@code tree}.
     */
    public static ObjectNode ensureObject(ObjectNode tree, String... path) {
        ObjectNode node = tree;
        for (String name : path) {
            node = node.get(name) instanceof ObjectNode child ? child : node.putObject(name);
        }
        return node;
    }

    /** Returns the elements of an array as strings, or an empty list if the array is absent. */
    public static List<String> strings(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }
}
