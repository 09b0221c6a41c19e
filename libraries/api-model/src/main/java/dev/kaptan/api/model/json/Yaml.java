package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

import java.util.List;

/** YAML text to trees and back. All methods are thread-safe. */
public final class Yaml {

    private static final YAMLMapper MAPPER =
            YAMLMapper.builder(YAMLFactory.builder().stringQuotingChecker(new Yaml11QuotingChecker()).build())
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                    .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .disable(YAMLWriteFeature.SPLIT_LINES)
                    .build();

    private Yaml() {}

    /**
     * Quotes what {@link YamlScalarResolver} would not take for a text.
     */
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
     * @param duplicateKeys lines such as {@code line 4: key "a" already set in map}, for every
     *     repeated key
     */
    public record ParsedYaml(JsonNode tree, List<String> duplicateKeys) {
        public ParsedYaml {
            duplicateKeys = List.copyOf(duplicateKeys);
        }
    }

    /** As {@link #parse}, with what is odd about the text. */
    public static ParsedYaml read(byte[] yaml) {
        return YamlReader.read(yaml);
    }

    /**
     * Parses the first document, by YAML 1.1 as upstream does. Of a key that occurs twice the last one counts.
     * @throws MalformedBodyException where the text is no YAML
     */
    public static JsonNode parse(byte[] yaml) {
        return YamlReader.read(yaml).tree();
    }

    /** Parses a document that must be an object. */
    public static ObjectNode parseObject(byte[] yaml) {
        if (parse(yaml) instanceof ObjectNode object) {
            return object;
        }
        throw new MalformedBodyException("the document is not a YAML mapping", 0);
    }

    /**
     * Those of {@link ParsedYaml}.
     */
    public static List<String> duplicateKeys(byte[] yaml) {
        return YamlReader.read(yaml).duplicateKeys();
    }

    /** Block-style UTF-8. */
    public static byte[] bytes(JsonNode tree) {
        return MAPPER.writeValueAsBytes(tree);
    }
}
