package dev.kaptan.api.model.json;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads the documents of a YAML stream, with anchors and merge keys, as upstream's parser does. */
final class YamlReader {

    private static final String TAGS = "tag:yaml.org,2002:";

    /**
     * The maximum number of characters that aliases may expand to. Otherwise a few hundred bytes
     * could expand to gigabytes.
     */
    private static final long MAX_ALIAS_EXPANSION = 3 * 1024 * 1024;

    /**
     * The fixed cost, in characters, that each YAML value counts towards the alias expansion limit.
     */
    private static final int NODE_OVERHEAD = 16;

    /**
     * The limits of a file's documents, which bound the memory of one (docs/reference/limits.md).
     */
    private static final int MAX_LINE_BYTES = 4 << 20;

    private static final int MAX_VALUES = 1_000_000;
    private static final int MAX_DOCUMENTS = 100_000;

    private static final LoadSettings SETTINGS =
            LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();

    /** The scanner copies a line once for each buffer that it fills. */
    private static final LoadSettings LARGE_BUFFER =
            LoadSettings.builder()
                    .setCodePointLimit(Integer.MAX_VALUE)
                    .setBufferSize(64 << 10)
                    .build();

    private final Iterator<Event> events;
    private final Map<Anchor, JsonNode> anchors = new HashMap<>();
    private final List<String> duplicates = new ArrayList<>();
    private boolean keepsText;
    private long repeated;
    private int maxValues = Integer.MAX_VALUE;
    private int values;
    private int depth;

    private YamlReader(byte[] yaml) {
        var settings = yaml.length > MAX_LINE_BYTES / 8 ? LARGE_BUFFER : SETTINGS;
        events = new Parse(settings).parseInputStream(new ByteArrayInputStream(yaml)).iterator();
    }

    /**
     * Parses the first YAML document and collects its duplicate keys.
     *
     * @throws MalformedBodyException if the text is not YAML
     */
    static Yaml.ParsedYaml read(byte[] yaml) {
        return read(yaml, reader -> new Yaml.ParsedYaml(reader.document(), reader.duplicates));
    }

    static JsonNode readAsText(byte[] yaml) {
        return read(
                yaml,
                reader -> {
                    reader.keepsText = true;
                    return reader.document();
                });
    }

    static <T> List<T> readAll(byte[] yaml, BiFunction<JsonNode, Integer, T> mapper) {
        requireShortLines(yaml);
        return read(
                yaml,
                reader -> {
                    reader.maxValues = MAX_VALUES;
                    var all = new ArrayList<T>();
                    for (var next = reader.document();
                            !next.isMissingNode();
                            next = reader.document()) {
                        if (all.size() == MAX_DOCUMENTS) {
                            throw MalformedBodyException.of(
                                    "has more than the limit of 100,000 documents");
                        }
                        all.add(mapper.apply(next, all.size()));
                    }
                    return List.copyOf(all);
                });
    }

    private static void requireShortLines(byte[] yaml) {
        for (int i = 0, start = 0, line = 1; i < yaml.length; i++) {
            if (yaml[i] == '\n') {
                start = i + 1;
                line++;
            } else if (i - start == MAX_LINE_BYTES) {
                throw MalformedBodyException.of(
                        "line " + line + ": is longer than the limit of 4 MiB");
            }
        }
    }

    private static <T> T read(byte[] yaml, Function<YamlReader, T> documents) {
        try {
            return readAllowingTabs(yaml, documents);
        } catch (MarkedYamlEngineException e) {
            throw MalformedBodyException.of(
                    "line " + (line(e.getProblemMark()) + 1) + ": " + problem(e));
        } catch (YamlEngineException e) {
            throw MalformedBodyException.of(String.valueOf(e.getMessage()));
        }
    }

    private static <T> T readAllowingTabs(byte[] yaml, Function<YamlReader, T> documents) {
        try {
            return documents.apply(new YamlReader(yaml));
        } catch (MarkedYamlEngineException e) {
            if (!e.getProblem().contains("(TAB)")) {
                throw e;
            }
            String spaced = YamlTabs.toSpaces(new String(yaml, StandardCharsets.UTF_8), SETTINGS);
            return documents.apply(new YamlReader(spaced.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0);
    }

    private static String problem(MarkedYamlEngineException e) {
        return e.getProblem()
                .replaceFirst("(?s)found character .* that cannot", "found character that cannot")
                .replaceFirst("(?s)\\. \\(Do not use .*", "");
    }

    private JsonNode document() {
        anchors.clear();
        values = 0;
        while (events.hasNext()) {
            if (events.next() instanceof NodeEvent first) {
                return node(first);
            }
        }
        return MissingNode.getInstance();
    }

    private JsonNode node(Event event) {
        if (++values > maxValues) {
            throw MalformedBodyException.of(
                    "line "
                            + (line(event.getStartMark()) + 1)
                            + ": the document has more than the limit of 1,000,000 keys and"
                            + " values");
        }
        if (event instanceof AliasEvent alias) {
            return copy(alias);
        }
        JsonNode node =
                switch (event) {
                    case ScalarEvent scalar -> scalar(scalar);
                    case SequenceStartEvent start -> sequence();
                    case MappingStartEvent start -> mapping();
                    default ->
                            throw MalformedBodyException.of("did not find expected node content");
                };
        ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
        return node;
    }

    private JsonNode copy(AliasEvent alias) {
        JsonNode known = anchors.get(alias.getAlias());
        if (known == null) {
            throw MalformedBodyException.of("unknown anchor '" + alias.getAlias() + "' referenced");
        }
        count(known);
        return known.deepCopy();
    }

    private void count(JsonNode node) {
        repeated += NODE_OVERHEAD + (node.isString() ? node.stringValue().length() : 0);
        if (repeated > MAX_ALIAS_EXPANSION) {
            throw MalformedBodyException.of("document contains excessive aliasing");
        }
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            repeated += entry.getKey().length();
        }
        node.forEach(this::count);
    }

    private JsonNode scalar(ScalarEvent event) {
        String tag = event.getTag().orElse("");
        boolean resolved =
                tag.isEmpty()
                        ? event.isPlain()
                        : List.of("bool", "int", "float", "null").contains(tag.replace(TAGS, ""));
        var value = resolved ? YamlScalarResolver.of(event.getValue()) : null;
        return value != null && (!keepsText || value.isNull())
                ? value
                : JsonNodeFactory.instance.stringNode(event.getValue());
    }

    private JsonNode sequence() {
        enter();
        var array = Json.array();
        for (Event event = events.next(); event instanceof NodeEvent; event = events.next()) {
            array.add(node(event));
        }
        depth--;
        return array;
    }

    private JsonNode mapping() {
        enter();
        var object = Json.object();
        for (Event event = events.next(); event instanceof NodeEvent; event = events.next()) {
            boolean merges = event instanceof ScalarEvent key && isMerge(key);
            String name = merges ? "" : name(node(event));
            Event start = events.next();
            JsonNode value = node(start);
            if (merges) {
                merge(object, value);
            } else if (object.replace(name, value) != null) {
                int line = line(start.getStartMark()) + 1;
                duplicates.add("line %d: key \"%s\" already set in map".formatted(line, name));
            }
        }
        depth--;
        return object;
    }

    private static boolean isMerge(ScalarEvent key) {
        return key.isPlain() && key.getValue().equals("<<");
    }

    private void enter() {
        if (++depth > StreamReadConstraints.DEFAULT_MAX_DEPTH) {
            throw MalformedBodyException.of("exceeded max depth of " + (depth - 1));
        }
    }

    private static String name(JsonNode key) {
        if (key.isContainer() || key.isNull()) {
            throw MalformedBodyException.of("invalid map key: " + GoValueFormatter.of(key));
        }
        return key.asString();
    }

    private static void merge(ObjectNode object, JsonNode value) {
        if (value instanceof ObjectNode one) {
            object.setAll(one);
        } else if (value.isArray() && value.valueStream().allMatch(JsonNode::isObject)) {
            value.valueStream().toList().reversed().forEach(each -> merge(object, each));
        } else {
            throw MalformedBodyException.of(
                    "map merge requires map or sequence of maps as the value");
        }
    }
}
