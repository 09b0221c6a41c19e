package dev.kaptan.rehearsal.tool;

import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out what an argument is, and fetches or renders it if necessary. */
public final class VersionResolver {

    private static final Pattern REFERENCE =
            Pattern.compile("((?:oci|https?)://.+?|\\w[\\w-]*/\\w[\\w.-]*)(?:@([^@:/]+))?");
    private static final List<String> KUSTOMIZATIONS =
            List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    private final Tools tools;
    private final ToolSettings settings;

    public VersionResolver(Tools tools) {
        this.tools = tools;
        settings = tools.settings();
    }

    /**
     * Resolves a path, or a reference to a chart with an optional {@code @VERSION}.
     *
     * @throws IllegalArgumentException if it is neither, or cannot be fetched or rendered
     */
    public Version resolve(String argument) throws IOException, InterruptedException {
        var path = Path.of(argument);
        if (Files.exists(path)) {
            return local(argument, path.toAbsolutePath(), settings.values());
        }
        var reference = REFERENCE.matcher(argument);
        if (!reference.matches()
                || (!argument.contains("://")
                        && (Files.isDirectory(path.getName(0))
                                || argument.matches(".*\\.(ya?ml|json|tgz)")))) {
            throw new IllegalArgumentException(argument + " does not exist");
        }
        var label = argument.replaceFirst("://[^/]*@", "://");
        return local(label, pull(label, reference.group(1), reference.group(2)), settings.values());
    }

    /** Reads the repository indexes that the user has downloaded. */
    private Path pull(String label, String chart, @Nullable String version)
            throws IOException, InterruptedException {
        var failure = label + " is no file, and Helm cannot fetch it";
        var directory = Files.createDirectory(tools.newPath("chart"));
        var words =
                new ArrayList<>(
                        List.of(
                                settings.helm(),
                                "pull",
                                chart,
                                "--destination",
                                directory.toString()));
        if (version != null) {
            words.add("--version=" + version);
        }
        settings.options().stream()
                .filter(each ->
                        each.matches(
                                "--(plain-http|insecure-skip-tls-verify|devel|(ca|cert|key)-file=.*)"))
                .forEach(words::add);
        tools.outputOf(
                failure,
                words,
                Map.of(
                        "HELM_CACHE_HOME",
                        Tools.INHERITED,
                        "HELM_REPOSITORY_CACHE",
                        Tools.INHERITED));
        try (var files = Files.list(directory)) {
            return files.findFirst().orElseThrow(() -> new IllegalArgumentException(failure));
        }
    }

    /**
     * Resolves a path as it was in a Git revision, together with the values files that it had.
     *
     * @return null if the revision does not have the path
     * @throws IllegalArgumentException if the revision does not exist
     */
    public @Nullable Version resolve(String argument, String revision)
            throws IOException, InterruptedException {
        if (!Files.exists(Path.of(argument))) {
            throw new IllegalArgumentException(
                    argument + " does not exist; --since needs a path in a Git repository");
        }
        var path = Path.of(argument).toRealPath();
        var failure = "cannot read %s from the revision %s".formatted(argument, revision);
        var directory = Files.isDirectory(path) ? path : path.resolve("..").normalize();
        var top =
                Path.of(
                        Files.readString(
                                        tools.outputOf(
                                                failure,
                                                List.of(
                                                        "git",
                                                        "-C",
                                                        directory.toString(),
                                                        "rev-parse",
                                                        "--show-toplevel"),
                                                Map.of()))
                                .strip());
        // The whole tree, because a kustomization or a dependency may refer to any part of it.
        var copy = Files.createDirectory(tools.newPath("revision"));
        var index = Map.of("GIT_INDEX_FILE", tools.newPath("index").toString());
        var git =
                List.of(
                        "git",
                        "-C",
                        top.toString(),
                        "-c",
                        "core.sparseCheckout=false",
                        "-c",
                        "core.splitIndex=false");
        for (var step :
                List.of(
                        List.of("read-tree", "--end-of-options", revision),
                        List.of("checkout-index", "--all", "--prefix=" + copy + "/"))) {
            tools.outputOf(failure, Stream.concat(git.stream(), step.stream()).toList(), index);
        }
        var old = copy.resolve(top.relativize(path));
        if (!Files.exists(old)) {
            return null;
        }
        var values = new ArrayList<Path>();
        for (var file : settings.values()) {
            var then = copy.resolve(top.relativize(file.toRealPath())).normalize();
            values.add(then.startsWith(copy) && Files.exists(then) ? then : file);
        }
        var label = argument + " at " + revision;
        addDependencies(label, old, path);
        return local(label, old, values);
    }

    /**
     * Archives of dependencies are rarely committed. Those of the work tree serve if the lock is
     * the same.
     */
    private void addDependencies(String label, Path old, Path current)
            throws IOException, InterruptedException {
        if (!Files.exists(old.resolve("Chart.yaml"))
                || !Files.readString(old.resolve("Chart.yaml"))
                        .matches("(?s)(.*\\n)?dependencies:.*repository:.*")) {
            return;
        }
        var lock = Path.of("Chart.lock");
        if (!Files.exists(old.resolve("charts"))
                && Files.isDirectory(current.resolve("charts"))
                && Files.exists(old.resolve(lock))
                && Files.exists(current.resolve(lock))
                && Files.mismatch(old.resolve(lock), current.resolve(lock)) < 0
                && !Files.readString(old.resolve(lock)).contains("file://")) {
            Files.createSymbolicLink(old.resolve("charts"), current.resolve("charts"));
        } else if (tools.run(
                        List.of(settings.helm(), "dependency", "list", old.toString()), Map.of())
                .text()
                .matches("(?s).*\\s(missing|wrong version)\\s*(\\n.*)?")) {
            tools.outputOf(
                    "cannot fetch the dependencies of " + label,
                    List.of(settings.helm(), "dependency", "build", old.toString()),
                    Map.of());
        }
    }

    private Version local(String label, Path path, List<Path> valueFiles)
            throws IOException, InterruptedException {
        if (Files.exists(path.resolve("Chart.yaml"))
                || path.toString().matches(".*\\.(tgz|tar\\.gz)")) {
            var values = new ArrayList<String>();
            for (var file : valueFiles) {
                values.add("--values=" + file.toRealPath());
            }
            settings.assignments().forEach(each -> values.add("--set=" + each));
            return new Version.Chart(label, path, values, crds(label, path));
        }
        var applied = path;
        if (KUSTOMIZATIONS.stream().anyMatch(name -> Files.exists(path.resolve(name)))) {
            applied =
                    tools.outputOf(
                            label + " does not render",
                            List.of(settings.kubectl(), "kustomize", path.toString()),
                            Map.of());
        }
        var manifests = ManifestDocuments.read(applied, label);
        if (manifests.isEmpty()) {
            throw new IllegalArgumentException(
                    label + " is no chart or kustomization, and has no manifests");
        }
        return new Version.Plain(label, applied, manifests);
    }

    private List<Manifest> crds(String label, Path chart) throws IOException, InterruptedException {
        if (Files.isDirectory(chart)
                && !Files.exists(chart.resolve("crds"))
                && !Files.exists(chart.resolve("charts"))) {
            return List.of();
        }
        var text =
                Files.readString(
                        tools.outputOf(
                                label + " does not render",
                                List.of(settings.helm(), "show", "crds", chart.toString()),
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
