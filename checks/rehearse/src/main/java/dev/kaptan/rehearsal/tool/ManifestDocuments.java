package dev.kaptan.rehearsal.tool;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.service.FileLimit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads manifests with the YAML dialect of Helm and kubectl, which accept duplicate keys and
 * invalid objects that the server must then refuse.
 */
public final class ManifestDocuments {

    private static final Pattern SEPARATOR = Pattern.compile("(?m)^---[ \\t]*(#.*)?\\r?$");
    private static final Pattern HELM_SOURCE = Pattern.compile("(?m)^# Source: (.+)$");

    private ManifestDocuments() {}

    /**
     * Reads a file, or all manifests below a directory.
     *
     * @throws UserException if one is malformed
     */
    public static List<Manifest> read(Path path, String label) throws IOException {
        var found = new ArrayList<Manifest>();
        for (var file : files(path)) {
            var source =
                    file.equals(path)
                            ? label
                            : Path.of(label).resolve(path.relativize(file)).toString();
            found.addAll(parse(source, new String(FileLimit.MANIFEST.readBytes(file), UTF_8)));
        }
        return found;
    }

    private static List<Path> files(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (var all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(each ->
                            Files.isRegularFile(each)
                                    && each.toString().matches(".*\\.(ya?ml|json)"))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Returns the objects of a text, flattening lists. Helm's comments override the source.
     *
     * @throws UserException if it is malformed
     */
    public static List<Manifest> parse(String source, String text) {
        var found = new ArrayList<Manifest>();
        for (var document : split(text)) {
            if (document.lines()
                    .map(String::strip)
                    .allMatch(line -> line.isEmpty() || line.startsWith("#"))) {
                continue;
            }
            var template = HELM_SOURCE.matcher(document);
            var own = template.find() ? template.group(1) : source;
            try {
                ManifestParser.documents(own, document).forEach(each -> add(own, each, found));
            } catch (ManifestException malformed) {
                // Further lines, and so the cause, quote the document, which may be a Secret.
                throw new UserException(
                        String.valueOf(malformed.getMessage()).lines().findFirst().orElse(own));
            }
        }
        return found;
    }

    private static void add(String source, JsonNode document, List<Manifest> found) {
        if (Json.text(document, "kind").endsWith("List") && document.has("items")) {
            document.path("items").forEach(item -> add(source, item, found));
        } else if (document instanceof ObjectNode object
                && object.has("kind")
                && object.has("apiVersion")) {
            found.add(new Manifest(source, object));
        } else if (!document.isNull() && !(document.isObject() && document.isEmpty())) {
            throw new UserException(source + ": expected an object with apiVersion and kind");
        }
    }

    /** Returns the text of each document. */
    public static List<String> split(String text) {
        return List.of(SEPARATOR.split(text, -1));
    }
}
