package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.timeline.ObjectFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Builds the directories of a repository with the kustomize of the user's kubectl, which runs no
 * plugin.
 *
 * @see <a href="https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/">The
 *     format</a>
 */
public final class Kustomizations {

    private static final List<String> NAMES =
            List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    /** The fields that name files, below any number of lists. */
    private static final List<String> PATHS =
            List.of(
                    "resources",
                    "bases",
                    "components",
                    "crds",
                    "configurations",
                    "generators",
                    "transformers",
                    "validators",
                    "patchesStrategicMerge",
                    "patches.path",
                    "patchesJson6902.path",
                    "replacements.path",
                    "openapi.path",
                    "configMapGenerator.files",
                    "configMapGenerator.envs",
                    "configMapGenerator.env",
                    "secretGenerator.files",
                    "secretGenerator.envs",
                    "secretGenerator.env");

    /** Their configurations may name further files. */
    private static final List<String> PLUGINS = List.of("generators", "transformers", "validators");

    private Kustomizations() {}

    /** Returns the kustomization of a directory, or null. */
    public static @Nullable Path fileOf(Path directory) {
        return NAMES.stream()
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(null);
    }

    private static boolean isKustomization(Path file) {
        return NAMES.stream().anyMatch(file::endsWith);
    }

    /**
     * Returns the files that a build of a directory reads.
     *
     * @throws UserException if one is outside the tree
     */
    public static Set<Path> inputs(SourceTree tree, Path directory) throws IOException {
        var found = new TreeSet<Path>();
        for (var each : resources(tree, directory)) {
            addInputs(tree, each, found);
        }
        return found;
    }

    private static void addInputs(SourceTree tree, Path path, Set<Path> found) throws IOException {
        var file = fileOf(path);
        if (file == null) {
            if (Files.isRegularFile(path)) {
                found.add(path);
            }
            return;
        }
        tree.resolve(path, String.valueOf(file.getFileName()));
        if (!found.add(file)) {
            return;
        }
        var fields = Charts.read(file);
        for (var field : PATHS) {
            for (var entry :
                    ObjectFields.at(fields, field)
                            .map(each -> each.asString(""))
                            .filter(each -> !each.isEmpty() && !each.contains("\n"))
                            .toList()) {
                var name =
                        field.endsWith(".files") ? entry.substring(entry.indexOf('=') + 1) : entry;
                addInputs(
                        tree, tree.resolve(path, name.replaceFirst("^(git::)?file://", "")), found);
            }
        }
    }

    /**
     * Without a kustomization, Flux takes all manifests below a directory, and each kustomization
     * there whole.
     */
    private static List<Path> resources(SourceTree tree, Path path) throws IOException {
        var own = fileOf(path);
        if (!Files.isDirectory(path) || own != null) {
            return tree.ignored().contains(own == null ? path : own) ? List.of() : List.of(path);
        }
        var found = new ArrayList<Path>();
        try (var entries = Files.list(path)) {
            for (var entry : entries.sorted().toList()) {
                var name = String.valueOf(entry.getFileName());
                if (!name.equals(".git")
                        && !tree.ignored().contains(entry)
                        && (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                                || (name.matches(".*\\.ya?ml") && !Files.isDirectory(entry)))) {
                    found.addAll(resources(tree, tree.resolve(path, name)));
                }
            }
        }
        return found;
    }

    /**
     * Returns the text of a directory's objects.
     *
     * @param overlay further fields of a kustomization, whose components are relative to the
     *     directory
     * @throws UserException if it does not build
     */
    public static String build(SourceTree tree, Path directory, ObjectNode overlay, Tools tools)
            throws IOException, InterruptedException {
        if (!Files.exists(directory)) {
            throw new UserException(tree.nameOf(directory) + " does not exist");
        }
        var inputs = inputs(tree, directory, overlay);
        return Files.readString(
                tools.once(
                        List.of("kustomize", tree.nameOf(directory), tree.digest(inputs), overlay),
                        () -> {
                            boolean plugins = false;
                            for (var file : inputs) {
                                var fields =
                                        isKustomization(file) ? Charts.read(file) : Json.object();
                                if (fields.has("helmCharts")) {
                                    throw new UserException(
                                            "the generator helmCharts in %s is not supported"
                                                    .formatted(tree.nameOf(file)));
                                }
                                plugins |= PLUGINS.stream().anyMatch(fields::has);
                            }
                            var own = fileOf(directory);
                            var resources = resources(tree, directory);
                            if (resources.isEmpty()) {
                                return tools.write(List.of());
                            }
                            var root =
                                    own == null
                                            ? generate(tree, directory, resources, overlay, tools)
                                            : KustomizationEdit.apply(
                                                    tree,
                                                    own,
                                                    overlay,
                                                    plugins,
                                                    tools.newPath("edited"));
                            return tools.outputOf(
                                    tree.nameOf(directory) + " does not build",
                                    List.of(
                                            tools.settings().kubectl(),
                                            "kustomize",
                                            root.toString(),
                                            "--load-restrictor=LoadRestrictions"
                                                    + (plugins ? "RootOnly" : "None")),
                                    Tools.ONLY_REMOTE_GIT);
                        }));
    }

    /** Returns a directory with the kustomization that Flux generates for one without. */
    private static Path generate(
            SourceTree tree, Path directory, List<Path> resources, ObjectNode overlay, Tools tools)
            throws IOException {
        var root = Files.createDirectory(tools.newPath("overlay"));
        var fields = overlay.deepCopy();
        for (var each : resources) {
            var copy = root.resolve(tree.nameOf(each));
            if (!Files.isDirectory(each) && !Files.exists(copy)) {
                Files.createDirectories(Objects.requireNonNull(copy.getParent()));
                Files.copy(each, copy);
            }
            fields.withArrayProperty("resources")
                    .add(root.relativize(Files.isDirectory(each) ? each : copy).toString());
        }
        var components = fields.putArray("components");
        for (var each : Json.strings(overlay.path("components"))) {
            components.add(root.relativize(tree.resolve(directory, each)).toString());
        }
        Files.writeString(root.resolve(NAMES.getFirst()), fields.toString());
        return root;
    }

    /**
     * Returns the files that a build with an overlay reads.
     *
     * @throws UserException if one is outside the tree
     */
    public static Set<Path> inputs(SourceTree tree, Path directory, JsonNode overlay)
            throws IOException {
        if (ObjectFields.at(overlay, "patches.path").anyMatch(JsonNode::isString)) {
            throw new UserException("a patch of a Kustomization or an Application must be inline");
        }
        var found = inputs(tree, directory);
        for (var each : Json.strings(overlay.path("components"))) {
            addInputs(tree, tree.resolve(directory, each), found);
        }
        return found;
    }
}
