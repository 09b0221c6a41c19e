package dev.kaptan.rehearsal.gitops;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.tool.Charts;
import dev.kaptan.rehearsal.tool.Kustomizations;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.SourceTree;
import dev.kaptan.rehearsal.tool.SyncPolicy;
import dev.kaptan.rehearsal.tool.SyncPolicy.ArgoCd.Removal;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads an Application of Argo CD, which renders charts with {@code helm template}. */
final class ArgoDeclarations {

    private static final String KNOWN_FIELDS =
            "source sources destination syncPolicy ignoreDifferences project info"
                    + " revisionHistoryLimit";

    private final Repository repository;
    private final ObjectNode application;
    private final JsonNode spec;
    private final List<JsonNode> sources;
    private final String namespace;

    ArgoDeclarations(Repository repository, ObjectNode application) {
        this.repository = repository;
        this.application = application;
        spec = application.path("spec");
        sources =
                spec.path("sources").isEmpty()
                        ? List.of(spec.path("source"))
                        : spec.path("sources").valueStream().toList();
        var destination = Json.text(spec, "destination", "namespace");
        namespace = destination.isEmpty() ? "default" : destination;
    }

    Declaration application() throws IOException {
        var ref = ObjectRef.of(application);
        var directories = new TreeSet<Path>();
        var files = new TreeSet<Path>();
        var tree = repository.tree();
        for (var declared : sources) {
            var directory =
                    declared.has("path") && isOwn(declared)
                            ? repository.resolve(Json.text(declared, "path"))
                            : null;
            var source = directory == null ? declared : overridden(declared, tree, directory);
            var settings = new ArgoSource(application, source);
            if (directory != null) {
                directories.add(directory);
                files.addAll(overrides(tree, directory));
                files.addAll(
                        switch (settings.type(directory)) {
                            case HELM -> Charts.files(tree, directory);
                            case KUSTOMIZE ->
                                    Kustomizations.inputs(
                                            tree, directory, settings.changes(tree, directory));
                            case DIRECTORY -> manifestFiles(tree, directory, source);
                        });
            }
            for (var name : settings.valueFiles()) {
                if (name.startsWith("$")
                        ? isOwn(referenced(name), name.replaceFirst("[^/]*", ""))
                        : directory != null) {
                    files.addAll(
                            tree.files(
                                    name.matches("[$/].*") || directory == null
                                            ? repository.resolve(name.replaceFirst("^\\$[^/]*", ""))
                                            : tree.resolve(directory, name)));
                }
            }
        }
        var options = Json.strings(Json.at(spec, "syncPolicy", "syncOptions"));
        // A manual sync prunes on request, and must be as safe.
        var automated = Json.at(spec, "syncPolicy", "automated");
        var policy =
                new SyncPolicy.ArgoCd(
                        !automated.isObject()
                                        || !automated.path("enabled").asBoolean(true)
                                        || automated.path("prune").asBoolean(false)
                                ? Removal.PRUNE
                                : Removal.NONE,
                        options,
                        spec.path("ignoreDifferences"));
        boolean cascades =
                Json.strings(Json.at(application, "metadata", "finalizers")).stream()
                        .anyMatch(
                                each -> each.startsWith("resources-finalizer.argocd.argoproj.io"));
        return new Declaration(
                new Release.Target(
                        ref.kind() + "/" + ref.name(),
                        releaseName(
                                sources.stream()
                                        .filter(each -> each.has("helm"))
                                        .findFirst()
                                        .orElse(spec)),
                        namespace),
                List.of(sources, policy, namespace),
                directories,
                files,
                Map.of(),
                fixed(),
                (tools, version) -> render(policy, tools, version),
                cascades
                        ? new Version.Synced(
                                "its removal",
                                List.of(),
                                new SyncPolicy.ArgoCd(Removal.CASCADE, options, Json.array()),
                                null)
                        : null);
    }

    /**
     * Returns the files of a source's directory that change its settings, as an image updater
     * writes them.
     */
    private List<Path> overrides(SourceTree tree, Path directory) throws IOException {
        var found = new ArrayList<Path>();
        for (var suffix : List.of("", "-" + ObjectRef.of(application).name())) {
            found.add(tree.resolve(directory, ".argocd-source" + suffix + ".yaml"));
        }
        return found.stream().filter(Files::isRegularFile).toList();
    }

    private JsonNode overridden(JsonNode source, SourceTree tree, Path directory)
            throws IOException {
        var merged = source;
        for (var file : overrides(tree, directory)) {
            var patch =
                    (ObjectNode)
                            Charts.values(FileLimit.MANIFEST.readString(file), tree.nameOf(file));
            merged =
                    MergePatch.apply(
                            merged,
                            patch.without(Set.of("chart", "path", "repoURL", "targetRevision")));
        }
        return merged;
    }

    private Map<String, String> fixed() throws IOException {
        var own = new TreeSet<String>();
        for (var source : sources) {
            if (isOwn(source)) {
                own.add(Json.text(source, "repoURL") + " " + Json.text(source, "targetRevision"));
            }
        }
        var fixed = Declaration.fixed(spec, KNOWN_FIELDS, own.isEmpty() ? null : own.toString());
        fixed.put("destination", spec.path("destination").toString());
        return fixed;
    }

    private String releaseName(JsonNode source) {
        return Json.at(source, "helm", "releaseName").asString(ObjectRef.of(application).name());
    }

    private boolean isOwn(JsonNode source) throws IOException {
        return isOwn(source, Json.text(source, "path"));
    }

    private boolean isOwn(JsonNode source, String path) throws IOException {
        return !source.has("chart")
                && !Json.text(source, "repoURL").startsWith("oci://")
                && repository.isOwn(
                        Json.text(source, "repoURL"), Json.text(source, "targetRevision"), path);
    }

    private SourceTree treeOf(JsonNode source, String path, Tools tools)
            throws IOException, InterruptedException {
        return isOwn(source, path)
                ? repository.tree()
                : SourceTree.fetch(
                        Json.text(source, "repoURL"),
                        source.path("targetRevision").asString("HEAD"),
                        tools);
    }

    /** Returns the source that a path such as {@code $values/app.yaml} starts in. */
    private JsonNode referenced(String path) {
        return sources.stream()
                .filter(each -> path.startsWith("$" + Json.text(each, "ref") + "/"))
                .findFirst()
                .orElseThrow(() -> new UserException("no source has the ref of " + path));
    }

    /** Of several sources with the same object, the last one counts. */
    private Version render(SyncPolicy policy, Tools tools, KubernetesRelease kubernetesVersion)
            throws IOException, InterruptedException {
        var manifests = new ArrayList<Manifest>();
        Version.Chart first = null;
        for (var declared : sources) {
            var url = Json.text(declared, "repoURL");
            var path = Json.text(declared, "path");
            boolean packaged = declared.has("chart") || url.startsWith("oci://");
            if (!packaged && !declared.has("path") && !declared.has("plugin")) {
                continue;
            }
            var charts = new Charts(tools);
            var tree = packaged ? null : treeOf(declared, path, tools);
            var local =
                    tree == null
                            ? charts.pull(
                                    url.contains("://") ? url : "oci://" + url,
                                    url.startsWith("oci://") && declared.has("path")
                                            ? ""
                                            : Json.text(declared, "chart"),
                                    Json.text(declared, "targetRevision"),
                                    List.of())
                            : Repository.resolve(tree, path);
            var source = tree == null ? declared : overridden(declared, tree, local);
            if (source.has("plugin")) {
                throw new UserException("its source needs a plugin, which is not run");
            }
            var own = new ArrayList<Manifest>();
            var settings = new ArgoSource(application, source);
            if (tree == null || settings.type(local) == ArgoSource.Type.HELM) {
                var helm =
                        tools.forRelease(
                                releaseName(source),
                                Json.at(source, "helm", "namespace").asString(namespace));
                var chart = chart(source, tree, local, helm);
                own.addAll(
                        Json.at(source, "helm", "skipCrds").asBoolean(false)
                                ? List.of()
                                : chart.crds());
                own.addAll(
                        helm.render(
                                withApiVersions(chart, source, kubernetesVersion),
                                Json.at(source, "helm", "kubeVersion")
                                        .asString(kubernetesVersion.gitVersion())));
                first = first == null ? chart : first;
            } else if (settings.type(local) == ArgoSource.Type.KUSTOMIZE) {
                own.addAll(
                        ManifestDocuments.parse(
                                tree.nameOf(local),
                                Kustomizations.build(
                                        tree, local, settings.changes(tree, local), tools)));
            } else {
                for (var file : manifestFiles(tree, local, source)) {
                    if (file.toString().endsWith(".jsonnet")) {
                        throw new UserException(
                                tree.nameOf(file) + " is Jsonnet, which is not run");
                    }
                    own.addAll(manifestsOf(file, tree.nameOf(file)));
                }
            }
            manifests.removeIf(each -> each.among(own) != null);
            manifests.addAll(own);
        }
        return new Version.Synced(ObjectRef.of(application).name(), manifests, policy, first);
    }

    /** Argo CD tells Helm each version and kind of the cluster, unless the source lists them. */
    private Version.Chart withApiVersions(
            Version.Chart chart, JsonNode source, KubernetesRelease kubernetesVersion) {
        var listed = Json.strings(Json.at(source, "helm", "apiVersions"));
        var all = listed.isEmpty() ? repository.apiVersions(kubernetesVersion) : listed;
        return chart.withValues(
                Stream.concat(chart.values().stream(), all.stream().map("--api-versions="::concat))
                        .toList());
    }

    /**
     * @param tree null if the chart is an archive
     */
    private Version.Chart chart(JsonNode source, @Nullable SourceTree tree, Path local, Tools tools)
            throws IOException, InterruptedException {
        var charts = new Charts(tools);
        var helm = source.path("helm");
        if (helm.has("fileParameters")) {
            throw new UserException("fileParameters are not supported");
        }
        var settings = new ArgoSource(application, source);
        var names = settings.valueFiles();
        var directory =
                tree == null && !names.stream().allMatch(each -> each.startsWith("$"))
                        ? charts.unpack(local)
                        : local;
        var home = tree == null ? new SourceTree(directory) : tree;
        var values = new ArrayList<String>();
        for (var name : names) {
            var inner = name.replaceFirst("^\\$[^/]*", "");
            var file =
                    name.startsWith("$")
                            ? Repository.resolve(treeOf(referenced(name), inner, tools), inner)
                            : name.startsWith("/")
                                    ? Repository.resolve(home, name)
                                    : home.resolve(directory, name);
            if (Files.exists(file)) {
                values.add("--values=" + file);
            } else if (!helm.path("ignoreMissingValueFiles").asBoolean(false)) {
                throw new UserException("the values file %s does not exist".formatted(name));
            }
        }
        values.add(
                "--values="
                        + tools.write(
                                List.of(
                                        helm.path("valuesObject").isObject()
                                                ? helm.path("valuesObject")
                                                : Charts.values(
                                                        Json.text(helm, "values"), "its source"))));
        values.addAll(settings.helmOptions());
        if (tree != null) {
            Charts.files(tree, local);
        }
        return charts.load(
                tree == null
                        ? Json.text(source, "chart") + " " + Json.text(source, "targetRevision")
                        : tree.nameOf(local),
                tree == null ? local : charts.complete(tree, local, local),
                values);
    }

    private static List<Path> manifestFiles(SourceTree tree, Path directory, JsonNode source)
            throws IOException {
        var settings = source.path("directory");
        return tree.files(directory).stream()
                .filter(file -> {
                    var name = directory.relativize(file).toString();
                    return name.matches(".*\\.(ya?ml|json|jsonnet)")
                            && (settings.path("recurse").asBoolean(false) || !name.contains("/"))
                            && (Json.text(settings, "include").isEmpty()
                                    || matches(Json.text(settings, "include"), name))
                            && !matches(Json.text(settings, "exclude"), name);
                })
                .toList();
    }

    /** In Argo CD's patterns, a star also matches a slash. */
    private static boolean matches(String glob, String name) {
        return FileSystems.getDefault()
                .getPathMatcher("glob:" + glob.replaceAll("\\*+", "**"))
                .matches(Path.of(name));
    }

    /** Argo CD ignores a YAML file that does not look like a manifest, such as one with values. */
    private static List<Manifest> manifestsOf(Path file, String name) throws IOException {
        var text = new String(FileLimit.MANIFEST.readBytes(file), UTF_8);
        try {
            return text.contains("+argocd:skip-file-rendering")
                    ? List.of()
                    : ManifestDocuments.parse(name, text);
        } catch (UserException malformed) {
            if (name.endsWith(".json")
                    || Stream.of("apiVersion:", "kind:", "metadata:").allMatch(text::contains)) {
                throw malformed;
            }
            return List.of();
        }
    }
}
