package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.rehearsal.tool.SyncPolicy.ArgoCd.Removal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds out what an argument is, and fetches or renders it if necessary. */
public final class VersionResolver {

    private static final Pattern REFERENCE =
            Pattern.compile("((?:oci|https?)://.+?|\\w[\\w-]*/\\w[\\w.-]*)(?:@([^@:/]+))?");

    private final Tools tools;
    private final ToolSettings settings;
    private final Charts charts;

    public VersionResolver(Tools tools) {
        this.tools = tools;
        settings = tools.settings();
        charts = new Charts(tools);
    }

    /**
     * Resolves a path, or a reference to a chart with an optional {@code @VERSION}.
     *
     * @throws UserException if it is neither, or cannot be fetched or rendered
     */
    public Version resolve(String argument) throws IOException, InterruptedException {
        var path = Path.of(argument);
        if (Files.exists(path)) {
            return local(argument, path.toRealPath(), path.toRealPath(), settings.values());
        }
        var reference = REFERENCE.matcher(argument);
        if (!reference.matches()
                || (!argument.contains("://")
                        && (Files.isDirectory(path.getName(0))
                                || argument.matches(".*\\.(ya?ml|json|tgz)")))) {
            throw new UserException(argument + " does not exist");
        }
        var label = SourceTree.withoutCredentials(argument);
        var archive =
                charts.pullReference(
                        label + " is no file, and Helm cannot fetch it",
                        reference.group(1),
                        Objects.requireNonNullElse(reference.group(2), ""),
                        List.of());
        return local(label, archive, archive, settings.values());
    }

    /**
     * Resolves a path as it was in a Git revision, together with the values files that it had.
     *
     * @return null if the revision does not have the path
     * @throws UserException if the revision does not exist
     */
    public @Nullable Version resolve(String argument, String revision)
            throws IOException, InterruptedException {
        if (!Files.exists(Path.of(argument))) {
            throw new UserException(
                    argument + " does not exist; --since needs a path in a Git repository");
        }
        var path = Path.of(argument).toRealPath();
        var tree = SourceTree.of(path, tools);
        // The whole tree, because a kustomization or a dependency may refer to any part of it.
        var copy = tree.at(revision, tools).root();
        var old = copy.resolve(tree.root().relativize(path));
        if (!Files.exists(old)) {
            return null;
        }
        var values = new ArrayList<Path>();
        for (var file : settings.values()) {
            var then = copy.resolve(tree.root().relativize(file.toRealPath())).normalize();
            values.add(then.startsWith(copy) && Files.exists(then) ? then : file);
        }
        return local(argument + " at " + revision, old, path, values);
    }

    /** Returns a version with further values files, which override its own. */
    public static Version withValues(Version version, List<Path> files) throws IOException {
        if (files.isEmpty()) {
            return version;
        }
        if (!(version instanceof Version.Chart chart)) {
            throw new UserException(
                    "%s is no chart, and so takes no values".formatted(version.label()));
        }
        var values = new ArrayList<>(chart.values());
        for (var file : files) {
            values.add("--values=" + file.toRealPath());
        }
        return chart.withValues(values);
    }

    /**
     * @param current the same path in the work tree
     */
    private Version local(String label, Path path, Path current, List<Path> valueFiles)
            throws IOException, InterruptedException {
        if (Charts.isChart(path) || path.toString().matches(".*\\.(tgz|tar\\.gz)")) {
            var chart =
                    Charts.isChart(path)
                            ? charts.complete(SourceTree.ofHost(path), path, current)
                            : path;
            return withValues(
                    charts.load(
                            label,
                            chart,
                            settings.assignments().stream().map(each -> "--set=" + each).toList()),
                    valueFiles);
        }
        var applied =
                Kustomizations.fileOf(path) == null
                        ? path
                        : tools.outputOf(
                                label + " does not render",
                                List.of(settings.kubectl(), "kustomize", path.toString()),
                                Map.of());
        var manifests = ManifestDocuments.read(applied, label);
        if (manifests.isEmpty()) {
            throw new UserException(label + " is no chart or kustomization, and has no manifests");
        }
        return manifests.stream()
                        .anyMatch(each ->
                                Json.at(each.object(), "metadata", "annotations")
                                        .has(SyncPolicy.ArgoCd.HOOK))
                ? new Version.Synced(
                        label,
                        manifests,
                        new SyncPolicy.ArgoCd(Removal.NONE, List.of(), Json.array()),
                        null)
                : new Version.Plain(label, applied, manifests);
    }
}
