package dev.kaptan.gateway.config;

import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the fields of a configuration file strictly. An unknown field or a value of the wrong type
 * causes an {@link IllegalArgumentException}, because ignoring it could leave a rule unenforced.
 * Each {@code prefix} parameter is the path of the enclosing object, such as {@code rules[0].}.
 */
public final class StrictConfigReader {

    private StrictConfigReader() {}

    /**
     * Reads a YAML file and passes its content to {@code parser}.
     *
     * @throws UserException naming the file, and the field if {@code parser} names it
     */
    public static <T> T read(Path file, Function<ObjectNode, T> parser) {
        try {
            return parser.apply(Yaml.parseObject(FileLimit.SETTINGS.readBytes(file)));
        } catch (IOException e) {
            throw new UserException("cannot read " + file + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw new UserException(file + ": " + e.getMessage(), e);
        }
    }

    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new UserException(message);
        }
    }

    public static void requireKnown(ObjectNode parent, String prefix, String... names) {
        for (String name : parent.propertyNames()) {
            require(List.of(names).contains(name), "unknown field \"" + prefix + name + "\"");
        }
    }

    /** Returns an object field, or null if it is missing. */
    public static @Nullable ObjectNode object(ObjectNode parent, String prefix, String name) {
        JsonNode value = parent.path(name);
        if (value instanceof ObjectNode object) {
            return object;
        }
        require(isAbsent(value), prefix + name + ": must be an object");
        return null;
    }

    /**
     * Returns a required object field.
     *
     * @throws UserException if the field is missing or not an object
     */
    public static ObjectNode required(ObjectNode parent, String prefix, String name) {
        ObjectNode found = object(parent, prefix, name);
        if (found == null) {
            throw new UserException(prefix + name + ": Required value");
        }
        return found;
    }

    /** Returns a list of objects, which is empty if the field is missing. */
    public static List<ObjectNode> objects(ObjectNode parent, String prefix, String name) {
        return elements(parent, prefix, name, JsonNode::isObject, "objects")
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** Returns a list of strings, which is empty if the field is missing. */
    public static List<String> strings(ObjectNode parent, String prefix, String name) {
        return elements(parent, prefix, name, JsonNode::isString, "strings")
                .map(JsonNode::asString)
                .toList();
    }

    private static Stream<JsonNode> elements(
            ObjectNode parent, String prefix, String name, Predicate<JsonNode> type, String types) {
        JsonNode value = parent.path(name);
        require(
                isAbsent(value) || value.isArray() && value.valueStream().allMatch(type),
                prefix + name + ": must be a list of " + types);
        return value.valueStream();
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }
}
