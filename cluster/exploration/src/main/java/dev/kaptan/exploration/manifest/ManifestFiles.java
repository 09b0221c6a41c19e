package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestParser;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads files and directories. A directory with a kustomization contributes the resources that it
 * lists. Of its transformations, only the conversion settings of CRDs are applied.
 */
public final class ManifestFiles {

    private static final Pattern MANIFEST = Pattern.compile(".*\\.(ya?ml|json)");
    private static final Pattern KUSTOMIZE_FILE =
            Pattern.compile("kustomiz(ation|econfig)\\.ya?ml");

    private final List<Manifest> found = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>();

    private ManifestFiles() {}

    /**
     * @throws IOException if a path cannot be read
     * @throws ManifestException if a file is not a manifest; the message names the line
     */
    public static List<Manifest> read(List<Path> paths) throws IOException {
        var files = new ManifestFiles();
        for (var path : paths) {
            files.add(path);
        }
        return files.found;
    }

    /**
     * Returns the objects of one file.
     *
     * @throws ManifestException if it is not a manifest
     */
    public static List<Manifest> parse(String source, String text) {
        return ManifestParser.parse(source, text).stream()
                .map(each ->
                        new Manifest(
                                source,
                                (ObjectNode)
                                        Json.parse(
                                                ModelSerialization.SHARED.asJson(each.object()))))
                .toList();
    }

    private void add(Path path) throws IOException {
        if (!visited.add(path.toRealPath())) {
            return;
        }
        if (!Files.isDirectory(path)) {
            found.addAll(parse(path.toString(), Files.readString(path)));
            return;
        }
        var kustomization = kustomization(path);
        var listed =
                Stream.of("bases", "resources")
                        .flatMap(field -> Json.strings(kustomization.path(field)).stream())
                        .map(each -> path.resolve(each).normalize())
                        .toList();
        for (var each : listed.isEmpty() ? children(path) : listed) {
            add(each);
        }
        for (var patch :
                Stream.of("patches", "patchesStrategicMerge")
                        .flatMap(field -> kustomization.path(field).valueStream())
                        .toList()) {
            var file = patch.isString() ? patch.asString() : Json.text(patch, "path");
            if (MANIFEST.matcher(file).matches()) {
                applyConversion(parse(path.resolve(file)));
            }
        }
    }

    private static JsonNode kustomization(Path directory) throws IOException {
        for (var name : List.of("kustomization.yaml", "kustomization.yml")) {
            if (Files.exists(directory.resolve(name))) {
                return parse(directory.resolve(name));
            }
        }
        return Json.object();
    }

    private static JsonNode parse(Path file) throws IOException {
        try {
            return Yaml.parse(Files.readAllBytes(file));
        } catch (MalformedBodyException malformed) {
            throw new IllegalArgumentException(file + ": " + malformed.getMessage(), malformed);
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        try (var all = Files.list(directory)) {
            return all.filter(each ->
                            Files.isDirectory(each) || MANIFEST.matcher(each.toString()).matches())
                    .filter(each ->
                            !KUSTOMIZE_FILE.matcher(each.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    private void applyConversion(JsonNode patch) {
        var conversion = Json.objectAt(patch, "spec", "conversion");
        for (var each : found) {
            if (conversion != null
                    && each.kind().equals(OperatorManifests.CRD)
                    && each.name().equals(Json.text(patch, "metadata", "name"))) {
                Json.ensureObject(each.object(), "spec").set("conversion", conversion);
            }
        }
    }
}
