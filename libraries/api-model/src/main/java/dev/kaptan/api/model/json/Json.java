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

/** JSON text to trees and back, and short ways into trees. All methods are thread-safe. */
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
    private static final ObjectWriter PRETTY = MAPPER.writerWithDefaultPrettyPrinter();

    /** Lists, tables and reviews put so many levels around an object, or fewer. */
    private static final int AROUND = 10;

    private static final ObjectWriter INNER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamWriteConstraints(
                                            StreamWriteConstraints.builder()
                                                    .maxNestingDepth(
                                                            StreamReadConstraints.DEFAULT_MAX_DEPTH
                                                                    - AROUND)
                                                    .build())
                                    .build())
                    .build()
                    .writer();

    /** The first of three bytes; Jackson skips the mark, upstream refuses it. */
    private static final byte BYTE_ORDER_MARK = (byte) 0xef;

    private Json() {}

    /**
     * Parses a whole document; of a field that occurs twice the last one counts.
     * @throws MalformedBodyException where the text is no JSON, naming line, column and offset
     */
    public static JsonNode parse(byte[] json) {
        try {
            return whole(READER.readTree(json), json);
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    private static JsonNode whole(JsonNode tree, byte[] json) {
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
     * As {@link #parse(byte[])}, but objects under a name that occurs twice are merged, as typed
     * decoding does.
     */
    public static JsonNode parseMerging(byte[] json) {
        try {
            return whole(STRICT.readTree(json), json);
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

    /** As {@link #parse(byte[])}, for text. */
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

    /** Paths of fields that occur more than once in one object. */
    public static List<String> duplicateFields(byte[] json) {
        return remarkableFields(json, Set.of()).stream().map(FlaggedField::path).toList();
    }

    /**
     * A field to tell the user of.
     *
     * @param path for example {@code spec.containers[0].image}
     * @param repeated whether it occurred in the same object before
     */
    public record FlaggedField(String path, boolean repeated) {}

    /** Fields that occur again in one object, and those of {@code paths}, in the text's order. */
    public static List<FlaggedField> remarkableFields(byte[] json, Set<String> paths) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
            return DuplicateFieldScanner.of(parser, paths);
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    private static final JsonFactory FACTORY = new JsonFactory();

    /** Compact UTF-8. */
    public static byte[] bytes(JsonNode tree) {
        return WRITER.writeValueAsBytes(tree);
    }

    /**
     * As {@link #bytes}, for an object that others shall be able to read in a list.
     * @throws MalformedBodyException where it is too deep for that
     */
    public static byte[] innerBytes(JsonNode tree) {
        try {
            return INNER.writeValueAsBytes(tree);
        } catch (JacksonException e) {
            throw MalformedBodyException.of("exceeded max depth");
        }
    }

    /** Indented text for people. */
    public static String pretty(JsonNode tree) {
        return PRETTY.writeValueAsString(tree);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** The node that parsing the number makes; Jackson's int and long nodes are never equal. */
    public static JsonNode number(long value) {
        boolean small = value >= Integer.MIN_VALUE && value <= Integer.MAX_VALUE;
        return small
                ? JsonNodeFactory.instance.numberNode((int) value)
                : JsonNodeFactory.instance.numberNode(value);
    }

    /** The node at a path of field names; a missing node where there is none. */
    public static JsonNode at(JsonNode tree, String... path) {
        JsonNode node = tree;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }

    /** The text at a path, empty where there is none. */
    public static String text(JsonNode tree, String... path) {
        return at(tree, path).asString("");
    }

    /** The object at a path, or null. */
    public static @Nullable ObjectNode objectAt(JsonNode tree, String... path) {
        return at(tree, path) instanceof ObjectNode object ? object : null;
    }

    /** The elements of an array at a path that are objects. */
    public static List<ObjectNode> objectsAt(JsonNode tree, String... path) {
        var found = new ArrayList<ObjectNode>();
        for (JsonNode element : at(tree, path)) {
            if (element instanceof ObjectNode object) {
                found.add(object);
            }
        }
        return found;
    }

    /** The object at a path, made where it is missing or null. Changes {@code tree}. */
    public static ObjectNode ensureObject(ObjectNode tree, String... path) {
        ObjectNode node = tree;
        for (String name : path) {
            node = node.get(name) instanceof ObjectNode child ? child : node.putObject(name);
        }
        return node;
    }
}
