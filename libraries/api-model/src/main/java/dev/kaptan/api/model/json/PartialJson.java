package dev.kaptan.api.model.json;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Parses only part of a large object that the API server has written itself. All methods throw
 * {@link MalformedBodyException}.
 */
public final class PartialJson {

    /** Returns what takes the place of the object in a range of the document. */
    public interface Substitute {
        JsonNode of(int from, int to);
    }

    private PartialJson() {}

    /**
     * Parses an object, but skips the objects at a path.
     *
     * @param path field names; an array on the way stands for each of its elements
     */
    public static ObjectNode except(byte[] json, List<String> path, Substitute substitute) {
        try (JsonParser parser = open(json)) {
            return (ObjectNode) read(parser, path, substitute);
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    /**
     * Parses only the fields that a mask has too, in which an empty object stands for a whole
     * value. The rest is checked for syntax errors, but takes no memory.
     */
    public static ObjectNode only(byte[] json, JsonNode mask) {
        try (JsonParser parser = open(json)) {
            ObjectNode object = select(parser, mask);
            if (parser.nextToken() != null) {
                throw new MalformedBodyException("the document goes on after its end", 0);
            }
            return object;
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    private static ObjectNode select(JsonParser parser, JsonNode mask) {
        ObjectNode object = Json.object();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            JsonNode wanted = mask.get(name);
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            if (wanted == null) {
                parser.skipChildren();
            } else {
                object.set(
                        name,
                        isObject && !wanted.isEmpty()
                                ? select(parser, wanted)
                                : MergingJsonReader.read(parser));
            }
        }
        return object;
    }

    /** Parses the fields of an object up to and including the given one. */
    public static ObjectNode upTo(byte[] json, String field) {
        try (JsonParser parser = open(json)) {
            ObjectNode object = Json.object();
            while (!object.has(field) && parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                object.set(name, MergingJsonReader.read(parser));
            }
            return object;
        } catch (JacksonException e) {
            throw MalformedBodyException.of(e);
        }
    }

    private static JsonParser open(byte[] json) {
        JsonParser parser = Json.FACTORY.createParser(ObjectReadContext.empty(), json);
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new MalformedBodyException("the document is not a JSON object", 0);
        }
        return parser;
    }

    private static JsonNode read(JsonParser parser, List<String> path, Substitute substitute) {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            var array = Json.array();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                array.add(read(parser, path, substitute));
            }
            return array;
        }
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return MergingJsonReader.read(parser);
        }
        if (path.isEmpty()) {
            int from = (int) parser.currentLocation().getByteOffset() - 1;
            parser.skipChildren();
            return substitute.of(from, (int) parser.currentLocation().getByteOffset());
        }
        ObjectNode object = Json.object();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            object.set(
                    name,
                    name.equals(path.getFirst())
                            ? read(parser, path.subList(1, path.size()), substitute)
                            : MergingJsonReader.read(parser));
        }
        return object;
    }
}
