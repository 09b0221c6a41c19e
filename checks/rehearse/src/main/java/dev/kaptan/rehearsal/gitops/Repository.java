package dev.kaptan.rehearsal.gitops;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.tool.Charts;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.SourceTree;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a tree, and the objects in them. For one thread. */
final class Repository {

    private static final Pattern CONFIGURATION =
            Pattern.compile(".*\\.(ya?ml|json|jsonnet|libsonnet|gotmpl|tpl|env)");
    private static final Pattern GITOPS =
            Pattern.compile(
                    "toolkit\\.fluxcd\\.io/v|fluxcd\\.controlplane\\.io/v|argoproj\\.io/v1alpha1");

    /** A larger file is a bundle of CRDs. */
    private static final int MAX_PARSED_BYTES = 256 << 10;

    private final SourceTree tree;
    private final List<String> remotes;
    private final List<Path> files;
    private final Set<String> secrets = new HashSet<>();
    private final Map<Path, String> texts = new TreeMap<>();
    private final Map<Path, List<ObjectNode>> objects = new HashMap<>();

    /**
     * The objects that builds have given so far, by scope. Their namespaces and patches are final.
     */
    private final Map<String, List<ObjectNode>> built = new LinkedHashMap<>();

    /**
     * @param remotes the URLs under which the checkout is known
     */
    Repository(SourceTree tree, List<String> remotes, Tools tools)
            throws IOException, InterruptedException {
        this.tree = tree;
        this.remotes = remotes.stream().map(Repository::normalized).toList();
        files =
                list(tools).stream()
                        .filter(file -> Files.isRegularFile(file) || Files.isSymbolicLink(file))
                        .toList();
        for (var file : files) {
            var name = tree.nameOf(file);
            if (CONFIGURATION.matcher(name).matches()
                    && !name.matches("(.*/)?\\..*")
                    && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && file.toRealPath().equals(file)
                    && Files.size(file) <= FileLimit.MANIFEST.bytes()) {
                texts.put(file, new String(Files.readAllBytes(file), UTF_8));
            }
        }
    }

    private List<Path> list(Tools tools) throws IOException, InterruptedException {
        if (Files.exists(tree.root().resolve(".git"))) {
            var names =
                    tools.outputOf(
                            "cannot list the files",
                            List.of(
                                    "git",
                                    "-C",
                                    tree.root().toString(),
                                    "ls-files",
                                    "-z",
                                    "--cached",
                                    "--others",
                                    "--exclude-standard"),
                            Map.of());
            return Stream.of(Files.readString(names).split("\0", -1))
                    .map(tree.root()::resolve)
                    .toList();
        }
        try (var all = Files.walk(tree.root())) {
            return all.toList();
        }
    }

    SourceTree tree() {
        return tree;
    }

    /** Returns all files and links, except those that Git ignores. */
    List<Path> files() {
        return files;
    }

    /**
     * Returns the cluster's APIs as Helm names them: those of the release, and the foreign kinds
     * that the repository has objects of.
     */
    List<String> apiVersions(KubernetesRelease release) {
        var all = new TreeSet<String>();
        BuiltInKinds.kinds(release)
                .all()
                .forEach(kind ->
                        all.addAll(
                                List.of(kind.apiVersion(), kind.apiVersion() + "/" + kind.kind())));
        texts.keySet().stream()
                .flatMap(file -> objectsOf(file).stream())
                .filter(object -> ObjectRef.of(object).isCustom())
                .forEach(object -> {
                    var version = Json.text(object, "apiVersion");
                    all.addAll(List.of(version, version + "/" + Json.text(object, "kind")));
                });
        return List.copyOf(all);
    }

    /** Returns the files that may configure a cluster, except hidden ones. */
    Map<Path, String> texts() {
        return texts;
    }

    /**
     * Returns whether a build of these files may give objects of Flux or Argo CD, or their values.
     */
    boolean mayDeploy(Set<Path> files) {
        return files.stream()
                .map(each -> texts.getOrDefault(each, ""))
                .anyMatch(text ->
                        GITOPS.matcher(text).find() || text.contains("\nconfigMapGenerator:"));
    }

    /** Returns the objects of a file as it is written; none if it is a template. */
    List<ObjectNode> objectsOf(Path file) {
        return objects.computeIfAbsent(
                file,
                any -> {
                    var text = texts.getOrDefault(file, "");
                    if (!text.contains("apiVersion")
                            || (text.length() > MAX_PARSED_BYTES
                                    && text.contains("openAPIV3Schema"))) {
                        return List.of();
                    }
                    try {
                        return ManifestDocuments.parse("", text).stream()
                                .filter(each -> !each.name().isEmpty())
                                .map(Manifest::object)
                                .toList();
                    } catch (IllegalArgumentException noManifest) {
                        return List.of();
                    }
                });
    }

    /** Returns the files with objects that deploy others, except the templates of charts. */
    List<Path> deployingFiles() {
        return texts.keySet().stream()
                .filter(file ->
                        Stream.of("fluxcd.", "argoproj.io", "cattle.io")
                                        .anyMatch(texts.getOrDefault(file, "")::contains)
                                && Stream.iterate(
                                                file,
                                                each ->
                                                        each != null
                                                                && each.startsWith(tree.root()),
                                                Path::getParent)
                                        .noneMatch(each ->
                                                each.endsWith("templates")
                                                        && Charts.isChart(each.resolveSibling(".")))
                                && objectsOf(file).stream()
                                        .anyMatch(each -> GitOpsKinds.deploys(ObjectRef.of(each))))
                .toList();
    }

    void addSecrets(Collection<String> values) {
        secrets.addAll(values);
    }

    /** Returns the values and variables that releases take from Secrets. */
    Set<String> secrets() {
        return secrets;
    }

    void addBuilt(String scope, List<Manifest> manifests) {
        manifests.forEach(
                each -> built.computeIfAbsent(scope, any -> new ArrayList<>()).add(each.object()));
    }

    /**
     * Returns the object that a reference means: a built one, of the same scope if possible, or
     * else a written one.
     */
    @Nullable ObjectNode find(String scope, String kind, String namespace, String name) {
        Predicate<ObjectNode> named =
                each ->
                        Json.text(each, "kind").equals(kind)
                                && Json.text(each, "metadata", "name").equals(name)
                                && List.of("", namespace)
                                        .contains(Json.text(each, "metadata", "namespace"));
        return Stream.concat(
                        built.getOrDefault(scope, List.of()).stream(),
                        built.values().stream().flatMap(List::stream))
                .filter(named)
                .findFirst()
                .or(() ->
                        texts.keySet().stream()
                                .filter(file ->
                                        texts.getOrDefault(file, "").contains(name)
                                                && texts.getOrDefault(file, "").contains(kind))
                                .flatMap(file -> objectsOf(file).stream())
                                .filter(named)
                                .findFirst())
                .orElse(null);
    }

    /**
     * Returns the names of the objects that Pods can use, of those that a custom resource has an
     * operator create, and of the API groups of those resources.
     */
    Set<String> providedNames() {
        var names = new HashSet<String>();
        Stream.concat(
                        built.values().stream().flatMap(List::stream),
                        texts.keySet().stream().flatMap(file -> objectsOf(file).stream()))
                .forEach(object -> {
                    var ref = ObjectRef.of(object);
                    if (ref.kind()
                            .matches("Secret|ConfigMap|PersistentVolumeClaim|ServiceAccount")) {
                        names.add(ref.name());
                    } else if (ref.isCustom()
                            && GitOpsKinds.of(ref) == null
                            && !ref.group().equals("kustomize.config.k8s.io")) {
                        names.add(ref.name());
                        names.add(ref.group());
                        ObjectFields.of(object)
                                .forEach((path, value) -> {
                                    if (path.matches("(?i)spec\\..*(secretName|target\\.name)")) {
                                        names.add(value.replace("\"", ""));
                                    }
                                });
                    }
                });
        return names;
    }

    /**
     * Returns whether a Git source is this checkout. A fork has another URL, but the path. A tag or
     * a commit is not what a pull request changes.
     */
    boolean isOwn(String url, String revision, String path) throws IOException {
        if (revision.matches("(refs/tags/.*)|v?\\d+(\\.\\d+)+.*|[0-9a-f]{40}")) {
            return false;
        }
        var directory = resolve(path);
        return url.isEmpty()
                || remotes.contains(normalized(url))
                || (!directory.equals(tree.root()) && Files.exists(directory));
    }

    Path resolve(String path) throws IOException {
        return resolve(tree, path);
    }

    /** Resolves a path of a source, which starts at the root of its tree. */
    static Path resolve(SourceTree any, String path) throws IOException {
        return any.resolve(any.root(), path.replaceFirst("^/+", ""));
    }

    private static String normalized(String url) {
        return url.toLowerCase(Locale.ROOT)
                .replaceFirst("^(\\w+://)?([^/]*@)?", "")
                .replaceFirst(":(\\d+/)?", "/")
                .replaceFirst("(\\.git)?/*$", "");
    }
}
