package dev.kaptan.api.model;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads test fixtures recorded from upstream's code. The {@code about} entry of each names the
 * versions that were run.
 */
public final class UpstreamFixtures {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([tnr\\\\])");

    private UpstreamFixtures() {}

    public static Stream<JsonNode> cases(String file) {
        return Json.parse(bytes(file)).path("cases").valueStream();
    }

    /** Returns the cells of each row of a {@code .tsv} file, skipping its comment and header. */
    public static Stream<List<String>> rows(String file) {
        return new String(bytes(file), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .skip(1)
                .map(line ->
                        Stream.of(line.split("\t", -1)).map(UpstreamFixtures::unescaped).toList());
    }

    private static String unescaped(String cell) {
        return ESCAPE.matcher(cell)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                switch (found.group(1)) {
                                    case "t" -> "\t";
                                    case "n" -> "\n";
                                    case "r" -> "\r";
                                    default -> "\\";
                                }));
    }

    public static byte[] bytes(String file) {
        try (InputStream in = UpstreamFixtures.class.getResourceAsStream("/truth/" + file)) {
            return Objects.requireNonNull(in, file).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes null, empty and zero fields and sorts the rest. Upstream's Go types emit many such
     * fields, and they have no meaning.
     */
    public static JsonNode withoutEmpty(JsonNode node) {
        if (node.isArray()) {
            var array = Json.array();
            node.forEach(element -> array.add(withoutEmpty(element)));
            return array;
        }
        if (!(node instanceof ObjectNode object)) {
            return node;
        }
        var sorted = new TreeMap<String, JsonNode>();
        object.properties()
                .forEach(each -> sorted.put(each.getKey(), withoutEmpty(each.getValue())));
        sorted.values().removeIf(value -> value.isNull() || value.isContainer() && value.isEmpty());
        ObjectNode result = Json.object();
        sorted.forEach(result::set);
        return result;
    }

    /**
     * Like {@link #withoutEmpty}, but also removes {@code apiVersion} and {@code kind} from
     * embedded objects, where upstream's protobuf encoding omits them. For {@code
     * subresources.status}, that encoding records only its presence.
     */
    public static JsonNode normalizeForProtobuf(JsonNode node) {
        JsonNode kept = withoutEmpty(node);
        for (String embedded : List.of("volumeClaimTemplates", "groups", "deleteOptions")) {
            kept.findValues(embedded).forEach(UpstreamFixtures::removeTypes);
        }
        kept.findValues("subresources").forEach(each -> remove(each, "status"));
        return withoutEmpty(kept);
    }

    private static void removeTypes(JsonNode embedded) {
        remove(embedded, "apiVersion", "kind");
        embedded.forEach(each -> remove(each, "apiVersion", "kind"));
    }

    private static void remove(JsonNode node, String... fields) {
        if (node instanceof ObjectNode object) {
            object.remove(List.of(fields));
        }
    }
}
