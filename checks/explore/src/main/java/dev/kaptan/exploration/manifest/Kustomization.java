package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.patch.StrategicMergePatch;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.service.FileLimit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * The resources, generated ConfigMaps and patches of a directory. Names and namespaces stay as they
 * are, because the directories of one project are read separately and must still fit together.
 *
 * @param fields empty if the directory has no kustomization
 * @see <a href="https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/">The
 *     format</a>
 */
record Kustomization(Path directory, JsonNode fields) {

    private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^---.*$");

    static Kustomization of(Path directory) throws IOException {
        for (var name : List.of("kustomization.yaml", "kustomization.yml")) {
            var file = directory.resolve(name);
            if (Files.exists(file)) {
                return new Kustomization(
                        directory, parse(file.toString(), FileLimit.MANIFEST.readString(file)));
            }
        }
        return new Kustomization(directory, Json.object());
    }

    private static JsonNode parse(String source, String text) {
        try {
            return Yaml.parse(text.getBytes(StandardCharsets.UTF_8));
        } catch (MalformedBodyException malformed) {
            throw new UserException(source + ": " + malformed.getMessage(), malformed);
        }
    }

    private Stream<JsonNode> items(String... names) {
        return Stream.of(names).flatMap(name -> fields.path(name).valueStream());
    }

    List<Path> resources() {
        return items("bases", "resources")
                .map(each -> directory.resolve(each.asString()).normalize())
                .toList();
    }

    /**
     * Adds the generated ConfigMaps to the directory's objects, without the hash in their names.
     */
    void generate(List<Manifest> objects) throws IOException {
        for (var generator : items("configMapGenerator").toList()) {
            var map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
            map.putObject("metadata").put("name", Json.text(generator, "name"));
            var data = map.putObject("data");
            Predicate<Manifest> ofBase =
                    each ->
                            each.kind().equals("ConfigMap")
                                    && each.name().equals(Json.text(generator, "name"));
            if (Json.text(generator, "behavior").equals("merge")) {
                objects.stream()
                        .filter(ofBase)
                        .forEach(each -> data.setAll(Json.ensureObject(each.object(), "data")));
            }
            objects.removeIf(ofBase);
            var literals = new ArrayList<>(Json.strings(generator.path("literals")));
            for (var file : Json.strings(generator.path("envs"))) {
                literals.addAll(FileLimit.MANIFEST.readLines(directory.resolve(file)));
            }
            literals.stream()
                    .filter(each -> each.matches("(?s)[-.\\w]+=.*"))
                    .map(each -> each.split("=", 2))
                    .forEach(each ->
                            data.put(each[0], each[1].replaceFirst("(?s)^([\"'])(.*)\\1$", "$2")));
            for (var entry : Json.strings(generator.path("files"))) {
                int equals = entry.indexOf('=');
                var file = directory.resolve(entry.substring(equals + 1));
                data.put(
                        equals < 0
                                ? String.valueOf(file.getFileName())
                                : entry.substring(0, equals),
                        FileLimit.MANIFEST.readString(file));
            }
            objects.add(new Manifest(directory.toString(), map));
        }
    }

    /**
     * Applies the patches to the directory's objects. One that selects by labels or annotations is
     * left out.
     *
     * @throws UserException if a patch is malformed or does not fit its target
     */
    void patch(List<Manifest> objects) throws IOException {
        for (var item : items("patchesStrategicMerge", "patches", "patchesJson6902").toList()) {
            var file = item.isString() ? item.asString() : Json.text(item, "path");
            boolean inline = file.isEmpty() || file.contains("\n");
            var source = inline ? directory.toString() : directory.resolve(file).toString();
            var text =
                    !inline
                            ? FileLimit.MANIFEST.readString(directory.resolve(file))
                            : file + Json.text(item, "patch");
            for (var document : DOCUMENT_START.split(text, -1)) {
                if (document.lines()
                        .anyMatch(line -> !line.isBlank() && !line.strip().startsWith("#"))) {
                    apply(parse(source, document), item.path("target"), source, objects);
                }
            }
        }
    }

    private static void apply(
            JsonNode patch, JsonNode target, String source, List<Manifest> objects) {
        Predicate<Manifest> selected =
                each ->
                        target.isObject()
                                ? matches(target, "group", each.group())
                                        && matches(
                                                target,
                                                "version",
                                                Json.text(each.object(), "apiVersion")
                                                        .replaceFirst(".*/", ""))
                                        && matches(target, "kind", each.kind())
                                        && matches(target, "name", each.name())
                                        && !target.has("labelSelector")
                                        && !target.has("annotationSelector")
                                : each.kind().equals(Json.text(patch, "kind"))
                                        && each.name().equals(Json.text(patch, "metadata", "name"));
        try {
            if (Json.text(patch, "$patch").equals("delete")) {
                objects.removeIf(selected);
            } else {
                objects.replaceAll(each ->
                        selected.test(each)
                                ? new Manifest(each.source(), patched(each, patch))
                                : each);
            }
        } catch (ApiException | PatternSyntaxException | ClassCastException invalid) {
            throw new UserException(
                    source + ": the patch cannot be applied: " + invalid.getMessage(), invalid);
        }
    }

    private static boolean matches(JsonNode target, String field, String value) {
        return Json.text(target, field).isEmpty() || value.matches(Json.text(target, field));
    }

    private static ObjectNode patched(Manifest manifest, JsonNode patch) {
        var object = manifest.object();
        if (patch.isArray()) {
            return (ObjectNode) JsonPatch.apply(object, patch);
        }
        var changes = ((ObjectNode) patch).deepCopy().remove(List.of("apiVersion", "kind"));
        Json.ensureObject(changes, "metadata").remove(List.of("name", "namespace"));
        var kind =
                BuiltInKinds.kinds().byApiVersion(Json.text(object, "apiVersion"), manifest.kind());
        return kind == null
                ? (ObjectNode) MergePatch.apply(object, changes)
                : StrategicMergePatch.apply(object, changes, kind.schema());
    }
}
