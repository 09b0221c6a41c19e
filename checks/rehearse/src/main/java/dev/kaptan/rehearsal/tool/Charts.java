package dev.kaptan.rehearsal.tool;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fetches charts and their dependencies with the user's Helm. It changes no chart of the user.
 * Thread-safe.
 */
public final class Charts {

    private final Tools tools;

    public Charts(Tools tools) {
        this.tools = tools;
    }

    public static boolean isChart(Path directory) {
        return Files.exists(directory.resolve("Chart.yaml"));
    }

    /**
     * Returns the archive of a chart that a repository's file names.
     *
     * @param repository a URL
     * @param version empty for the latest
     * @throws UserException if it cannot be fetched
     */
    public Path pull(String repository, String name, String version, List<String> options)
            throws IOException, InterruptedException {
        var failure =
                "cannot fetch the chart %s %s from %s"
                        .formatted(name, version, SourceTree.withoutCredentials(repository));
        if (repository.startsWith("oci://")) {
            return pullReference(
                    failure,
                    repository.replaceFirst("/+$", "") + (name.isEmpty() ? "" : "/" + name),
                    version,
                    options);
        }
        if (!repository.matches("https?://.+")) {
            throw new UserException(failure + ": only http, https and oci are supported");
        }
        return pullReference(
                failure,
                name,
                version,
                Stream.concat(options.stream(), Stream.of("--repo=" + repository)).toList());
    }

    /** Reads the repository indexes that the user has downloaded, unless an option names a URL. */
    Path pullReference(String failure, String chart, String version, List<String> options)
            throws IOException, InterruptedException {
        return tools.once(
                List.of("pull", chart, version, options),
                () -> {
                    var directory = Files.createDirectory(tools.newPath("chart"));
                    var words =
                            new ArrayList<>(
                                    List.of(
                                            tools.settings().helm(),
                                            "pull",
                                            "--destination=" + directory,
                                            "--version=" + version));
                    words.addAll(options);
                    tools.settings().options().stream()
                            .filter(each ->
                                    each.matches(
                                            "--(plain-http|insecure-skip-tls-verify|devel|(ca|cert|key)-file=.*)"))
                            .forEach(words::add);
                    words.addAll(List.of("--", chart));
                    tools.outputOf(
                            failure,
                            words,
                            options.stream().anyMatch(each -> each.startsWith("--repo="))
                                    ? Map.of()
                                    : Map.of(
                                            "HELM_CACHE_HOME",
                                            Tools.INHERITED,
                                            "HELM_REPOSITORY_CACHE",
                                            Tools.INHERITED));
                    try (var files = Files.list(directory)) {
                        return files.findFirst().orElseThrow(() -> new UserException(failure));
                    }
                });
    }

    /** Returns the directory of an archive's chart. */
    public Path unpack(Path archive) throws IOException {
        var directory = Files.createDirectory(tools.newPath("unpacked"));
        new ChartArchive(archive).unpackInto(directory);
        return directory;
    }

    /** Returns the files of a chart, and of the dependencies that it has in the tree. */
    public static Set<Path> files(SourceTree tree, Path chart) throws IOException {
        var found = new TreeSet<Path>();
        var pending = new ArrayList<>(List.of(chart));
        for (int i = 0; i < pending.size(); i++) {
            found.addAll(tree.files(pending.get(i)));
            for (var dependency : read(pending.get(i).resolve("Chart.yaml")).path("dependencies")) {
                var local = localPath(tree, pending.get(i), dependency);
                if (local != null && !pending.contains(local)) {
                    pending.add(local);
                }
            }
        }
        for (var directory : pending.stream().filter(Files::isDirectory).toList()) {
            try (var all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
                for (var file : all.filter(each -> each.endsWith("values.schema.json")).toList()) {
                    requireNoOtherFile(tree, file);
                }
            }
        }
        return found;
    }

    /** Helm follows a schema's references. Without a URL as its ID, relative ones are files. */
    private static void requireNoOtherFile(SourceTree tree, Path file) throws IOException {
        JsonNode schema;
        try {
            schema =
                    Files.size(file) == 0
                            ? Json.object()
                            : Json.parseObject(FileLimit.MANIFEST.readBytes(file));
        } catch (MalformedBodyException e) {
            throw new UserException(tree.nameOf(file) + " is no JSON object", e);
        }
        if (namesFile(schema, Json.text(schema, "$id").matches("https?://.*"))) {
            throw new UserException(
                    "a reference in %s leads outside the repository".formatted(tree.nameOf(file)));
        }
    }

    private static boolean namesFile(JsonNode schema, boolean remote) {
        for (var key : List.of("$ref", "$dynamicRef", "$recursiveRef", "$schema", "$id")) {
            var target = schema.path(key).isString() ? schema.path(key).asString() : "#";
            if (!target.matches("(?s)(#|https?://|urn:).*")
                    && (target.contains(":") || !(remote || key.equals("$id")))) {
                return true;
            }
        }
        return schema.valueStream().anyMatch(each -> namesFile(each, remote));
    }

    private static @Nullable Path localPath(SourceTree tree, Path chart, JsonNode dependency)
            throws IOException {
        var repository = Json.text(dependency, "repository");
        return repository.startsWith("file://")
                ? tree.resolve(chart, repository.substring("file://".length()))
                : null;
    }

    /**
     * Returns a chart with all its dependencies, which are rarely committed. If it lacks one, that
     * is a copy.
     *
     * @param spare another version of the chart, whose archives serve if they fit
     */
    public Path complete(SourceTree tree, Path chart, Path spare)
            throws IOException, InterruptedException {
        return complete(tree, chart, spare, List.of());
    }

    private Path complete(SourceTree tree, Path chart, Path spare, List<Path> parents)
            throws IOException, InterruptedException {
        if (parents.contains(chart)) {
            throw new UserException(tree.nameOf(chart) + " depends on itself");
        }
        var added = new LinkedHashMap<String, Path>();
        for (var dependency : read(chart.resolve("Chart.yaml")).path("dependencies")) {
            var name = Json.text(dependency, "name");
            var repository = Json.text(dependency, "repository");
            var version = lockedVersion(chart, dependency);
            if (repository.isEmpty()
                    || !name.matches("[\\w.-]+")
                    || vendored(chart, name, version) != null) {
                continue;
            }
            var local = localPath(tree, chart, dependency);
            var found =
                    local != null
                            ? complete(
                                    tree,
                                    local,
                                    local,
                                    Stream.concat(parents.stream(), Stream.of(chart)).toList())
                            : vendored(spare, name, version);
            added.put(
                    name,
                    found != null
                            ? found
                            : repository.matches("(@|alias:).+")
                                    ? pullReference(
                                            "cannot fetch the dependency " + name,
                                            repository.replaceFirst("^(@|alias:)", "") + "/" + name,
                                            version,
                                            List.of())
                                    : pull(repository, name, version, List.of()));
        }
        if (added.isEmpty()) {
            return chart;
        }
        var copy = ChartCopy.without("charts", chart, tools);
        var charts = Files.createDirectory(copy.resolve("charts"));
        for (var entry : entries(chart.resolve("charts"))) {
            if (!added.containsKey(nameOf(entry))) {
                Files.createSymbolicLink(charts.resolve(entry.getFileName()), entry);
            }
        }
        for (var each : added.entrySet()) {
            Files.createSymbolicLink(
                    charts.resolve(
                            each.getKey() + (Files.isDirectory(each.getValue()) ? "" : "-0.tgz")),
                    each.getValue());
        }
        return copy;
    }

    /** A bot may have changed an exact version without the lock. */
    private static String lockedVersion(Path chart, JsonNode dependency) throws IOException {
        var wanted = Json.text(dependency, "version");
        return isExact(wanted)
                ? wanted
                : read(chart.resolve("Chart.lock"))
                        .path("dependencies")
                        .valueStream()
                        .filter(each -> each.path("name").equals(dependency.path("name")))
                        .map(each -> Json.text(each, "version"))
                        .findFirst()
                        .orElse(wanted);
    }

    private static boolean isExact(String version) {
        return version.matches("v?\\d+\\.\\d+\\.\\d+([-+]\\S+)?");
    }

    private static @Nullable Path vendored(Path chart, String name, String version)
            throws IOException {
        return entries(chart.resolve("charts")).stream()
                .filter(each ->
                        nameOf(each).equals(name)
                                && (Files.isDirectory(each)
                                        || !isExact(version)
                                        || each.toString()
                                                .endsWith(version.replaceFirst("^v", "") + ".tgz")))
                .findFirst()
                .orElse(null);
    }

    private static String nameOf(Path subchart) {
        return String.valueOf(subchart.getFileName())
                .replaceFirst("-v?\\d+(\\.\\d+.*)?\\.tgz$", "");
    }

    /** Returns the keys under which a directory's values reach its subcharts. */
    static Set<String> subcharts(Path chart) throws IOException {
        var names = new TreeSet<String>();
        entries(chart.resolve("charts")).forEach(each -> names.add(nameOf(each)));
        read(chart.resolve("Chart.yaml"))
                .path("dependencies")
                .forEach(each -> names.add(Json.text(each, each.has("alias") ? "alias" : "name")));
        return names;
    }

    private static List<Path> entries(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    /**
     * Returns the first document of a file. If there is none, Helm reports that in its own words.
     */
    public static JsonNode read(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? parse(FileLimit.MANIFEST.readBytes(file))
                : Json.object();
    }

    /** Returns the mapping in a YAML text; an empty one if it has none. */
    private static JsonNode parse(byte[] text) {
        try {
            return Yaml.parseAll(text).stream()
                    .filter(JsonNode::isObject)
                    .findFirst()
                    .orElseGet(Json::object);
        } catch (MalformedBodyException malformed) {
            return Json.object();
        }
    }

    /**
     * Parses values, which are empty if the text has none.
     *
     * @throws UserException if it is no mapping; the message does not quote it
     */
    public static JsonNode values(String text, String source) {
        try {
            var values = Yaml.parse(text.getBytes(UTF_8));
            if (values.isObject() || values.isNull() || values.isMissingNode()) {
                return values.isObject() ? values : Json.object();
            }
        } catch (MalformedBodyException mayQuoteASecret) {
            // It is reported below.
        }
        throw new UserException("the values of %s are no YAML mapping".formatted(source));
    }

    /**
     * Merges values as Helm does: mappings key by key. A null stays, since it removes a default.
     */
    public static JsonNode merge(JsonNode base, JsonNode more) {
        if (!(base instanceof ObjectNode own) || !more.isObject()) {
            return more.isMissingNode() ? base : more;
        }
        var merged = own.deepCopy();
        more.forEachEntry((key, value) -> merged.set(key, merge(own.path(key), value)));
        return merged;
    }

    /** Returns a chart as Helm alone installs it. */
    public Version.Chart load(String label, Path path, List<String> values)
            throws IOException, InterruptedException {
        return new Version.Chart(
                label, path, values, crds(label, path), List.of(), Version.CrdPolicy.SKIP);
    }

    private List<Manifest> crds(String label, Path chart) throws IOException, InterruptedException {
        if (Files.isDirectory(chart)
                ? !Files.exists(chart.resolve("crds")) && !Files.exists(chart.resolve("charts"))
                : !new ChartArchive(chart).mayHaveCrds()) {
            return List.of();
        }
        var text =
                Files.readString(
                        tools.outputOf(
                                label + " does not render",
                                List.of(tools.settings().helm(), "show", "crds", chart.toString()),
                                Map.of()));
        // Helm 3 prints the files without a separator.
        var separated =
                Stream.of(text.split("(?m)^---.*$", -1))
                        .map(each ->
                                each.replaceAll("(?m)^apiVersion: apiextensions", "---\n$0")
                                        .replaceFirst(
                                                "(?m)^---\n(?=apiVersion: apiextensions)", ""))
                        .collect(Collectors.joining("\n---\n"));
        return ManifestDocuments.parse(label, separated).stream()
                .filter(each -> each.kind().equals(ObjectRef.CRD))
                .map(each -> new Manifest(Transition.CRD_FOLDER, each.object()))
                .toList();
    }
}
