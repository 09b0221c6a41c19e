package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

import java.util.List;
import java.util.function.BiFunction;

/** Parses and writes YAML. All methods are thread-safe. */
public final class Yaml {

    private static final YAMLMapper MAPPER =
            YAMLMapper.builder(
                            YAMLFactory.builder()
                                    .stringQuotingChecker(new Yaml11QuotingChecker())
                                    .build())
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                    .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .disable(YAMLWriteFeature.SPLIT_LINES)
                    .build();

    private Yaml() {}

    /** Quotes strings that {@link YamlScalarResolver} would parse as another type. */
    private static final class Yaml11QuotingChecker extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean needToQuoteName(String name) {
            return super.needToQuoteName(name)
                    || name.equals("<<")
                    || !YamlScalarResolver.of(name).isString();
        }

        @Override
        public boolean needToQuoteValue(String value) {
            return super.needToQuoteValue(value) || !YamlScalarResolver.of(value).isString();
        }
    }

    /**
     * A parsed YAML document.
     *
     * @param duplicateKeys one message per repeated key, such as {@code line 4: key "a" already set
     *     in map}
     */
    public record ParsedYaml(JsonNode tree, List<String> duplicateKeys) {
        public ParsedYaml {
            duplicateKeys = List.copyOf(duplicateKeys);
        }
    }

    /** Like {@link #parse}, but also returns the duplicate keys. */
    public static ParsedYaml read(byte[] yaml) {
        return YamlReader.read(yaml);
    }

    /**
     * Parses the first document as YAML 1.1, like upstream. If a key occurs twice, the last one
     * wins.
     *
     * @throws MalformedBodyException if the text is not YAML
     */
    public static JsonNode parse(byte[] yaml) {
        return YamlReader.read(yaml).tree();
    }

    /**
     * Parses all documents of a stream, each like {@link #parse}. An empty one is a null node.
     *
     * @throws MalformedBodyException if the text is not YAML
     */
    public static List<JsonNode> parseAll(byte[] yaml) {
        return parseAll(yaml, (document, index) -> document);
    }

    /**
     * Like {@link #parseAll(byte[])}, but holds only one document at a time.
     *
     * @param mapper gets each document and its index, possibly twice
     */
    public static <T> List<T> parseAll(byte[] yaml, BiFunction<JsonNode, Integer, T> mapper) {
        return YamlReader.readAll(yaml, mapper);
    }

    /** Like {@link #parse}, but every scalar other than null stays the text that was written. */
    public static JsonNode parseAsText(byte[] yaml) {
        return YamlReader.readAsText(yaml);
    }

    /** Parses a document that must be an object. */
    public static ObjectNode parseObject(byte[] yaml) {
        if (parse(yaml) instanceof ObjectNode object) {
            return object;
        }
        throw new MalformedBodyException("the document is not a YAML mapping", 0);
    }

    /** Parses a document and returns one message per duplicate key. */
    public static List<String> duplicateKeys(byte[] yaml) {
        return YamlReader.read(yaml).duplicateKeys();
    }

    /** Serializes a tree as block-style UTF-8 YAML. */
    public static byte[] bytes(JsonNode tree) {
        return MAPPER.writeValueAsBytes(tree);
    }
}
