package dev.kaptan.rehearsal.gitops;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.tool.Kustomizations;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.SyncPolicy;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.service.Sha256;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a repository from its entry points to all its releases. It builds only what may declare
 * further ones. For one thread.
 */
final class ReleaseFinder {

    /**
     * An object that deploys, as its parent applies it.
     *
     * @param files those that the parent reads
     * @param pruned whether the parent deletes it once it is removed
     */
    private record Child(
            ObjectNode object, Release.Origin origin, Set<Path> files, boolean pruned) {}

    /** In Base64. Even the Secret of a registry accepts it. */
    private static final String EMPTY_JSON = "e30=";

    private final Repository repository;
    private final Tools tools;
    private final KubernetesRelease kubernetesVersion;
    private final List<Release> releases = new ArrayList<>();
    private final List<Child> helmReleases = new ArrayList<>();
    private final Set<List<String>> seen = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private final List<String> generators = new ArrayList<>();
    private final Set<Path> read = new HashSet<>();

    /** The files and directories that an object of Flux or Argo CD names. */
    private final Set<Path> declared = new HashSet<>();

    /** For the files of each release that does not build, what their own releases then lack. */
    private final Map<Path, String> unbuilt = new HashMap<>();

    ReleaseFinder(Repository repository, Tools tools, KubernetesRelease kubernetesVersion)
            throws IOException, InterruptedException {
        this.repository = repository;
        this.tools = tools;
        this.kubernetesVersion = kubernetesVersion;
        var owners = outermostKustomizations();
        for (var file : entryCandidates()) {
            boolean alone = false;
            if (!read.contains(file)
                    && Stream.iterate(file, Objects::nonNull, Path::getParent)
                            .noneMatch(declared::contains)) {
                var directories =
                        owners.entrySet().stream()
                                .filter(each -> each.getValue().contains(file))
                                .map(Map.Entry::getKey)
                                .toList();
                alone = directories.isEmpty();
                for (var directory : directories) {
                    addEntryPoint(directory, owners.getOrDefault(directory, Set.of()));
                }
            }
            if (alone || unbuilt.containsKey(file)) {
                addEntryPoint(file, Set.of(file));
            }
        }
        // Their sources and values may come from any build.
        for (var each : helmReleases) {
            add(each);
        }
    }

    List<Release> releases() {
        return releases;
    }

    /** Returns the labels of the releases whose children are unknown. */
    Set<String> failed() {
        return failed;
    }

    /** Returns the Namespace in which a release is installed; none if the repository lacks it. */
    List<Manifest> namespaceOf(Release release) {
        return Stream.ofNullable(
                        repository.find(
                                release.origin().scope(),
                                "Namespace",
                                "",
                                release.target().namespace()))
                .map(each -> new Manifest("its Namespace", each))
                .toList();
    }

    /** Returns the labels of the objects that deploy, and that are not supported. */
    List<String> generators() {
        return generators;
    }

    /** Returns whether a release reads a file. */
    boolean reads(Path file) {
        return read.contains(file);
    }

    /** Returns the inputs of each kustomization that no other includes, by directory. */
    private Map<Path, Set<Path>> outermostKustomizations() throws IOException {
        var inputs = new TreeMap<Path, Set<Path>>();
        var included = new HashSet<Path>();
        for (var file : repository.texts().keySet()) {
            var directory = Objects.requireNonNull(file.getParent());
            if (file.equals(Kustomizations.fileOf(directory))) {
                try {
                    var own = Kustomizations.inputs(repository.tree(), directory);
                    inputs.put(directory, own);
                    own.stream().filter(each -> !each.equals(file)).forEach(included::add);
                } catch (IllegalArgumentException outside) {
                    inputs.put(
                            directory,
                            repository.texts().keySet().stream()
                                    .filter(each -> each.startsWith(directory))
                                    .collect(Collectors.toSet()));
                }
            }
        }
        inputs.keySet().removeIf(each -> included.contains(Kustomizations.fileOf(each)));
        return inputs;
    }

    /**
     * Returns the files that deploy. Those come first that lead to others, and that no other leads
     * to.
     */
    private List<Path> entryCandidates() throws IOException, InterruptedException {
        var files = repository.deployingFiles();
        var reached = new HashSet<Path>();
        var leading = new HashSet<Path>();
        for (var file : files) {
            for (var object : repository.objectsOf(file)) {
                var kind = GitOpsKinds.of(ObjectRef.of(object));
                if (kind == GitOpsKinds.KUSTOMIZATION || kind == GitOpsKinds.APPLICATION) {
                    leading.add(file);
                    try {
                        declare(object, "").files().stream()
                                .filter(each -> !each.equals(file))
                                .forEach(reached::add);
                    } catch (IllegalArgumentException invalid) {
                        // Its release reports that.
                    }
                }
            }
        }
        return files.stream()
                .sorted(
                        Comparator.<Path, Boolean>comparing(reached::contains)
                                .thenComparing(each -> !leading.contains(each)))
                .toList();
    }

    private Declaration declare(ObjectNode object, String scope)
            throws IOException, InterruptedException {
        return switch (GitOpsKinds.of(ObjectRef.of(object))) {
            case KUSTOMIZATION ->
                    new FluxDeclarations(repository, scope, object).kustomization(tools);
            case HELM_RELEASE -> new FluxDeclarations(repository, scope, object).helmRelease();
            case APPLICATION -> new ArgoDeclarations(repository, object).application();
            case null, default ->
                    throw new UserException(
                            "the releases that it generates or installs are not supported");
        };
    }

    /**
     * Something outside the repository applies an entry point. That may be the Kustomization in it,
     * once it is bootstrapped.
     */
    private void addEntryPoint(Path path, Set<Path> files)
            throws IOException, InterruptedException {
        var tree = repository.tree();
        var name = tree.nameOf(path);
        var origin = new Release.Origin(name, name, List.of(), List.of());
        var declaration =
                new Declaration(
                        new Release.Target(name, "app", "default"),
                        List.of(),
                        Set.of(),
                        files,
                        Map.of(),
                        Map.of(),
                        (own, version) ->
                                new Version.Synced(
                                        name,
                                        Files.isDirectory(path)
                                                ? ManifestDocuments.parse(
                                                        name,
                                                        Kustomizations.build(
                                                                tree, path, Json.object(), own))
                                                : ManifestDocuments.read(path, name),
                                        new SyncPolicy.Flux(true, false),
                                        null),
                        null);
        var release = expand(new Child(Json.object(), origin, Set.of(), true), declaration);
        if (!declared.containsAll(files)) {
            releases.add(release);
        }
    }

    private void add(Child child) throws IOException, InterruptedException {
        try {
            var declaration = declare(child.object, child.origin.scope());
            declared.addAll(declaration.directories());
            declared.addAll(declaration.files());
            releases.add(expand(child, declaration));
        } catch (IllegalArgumentException invalid) {
            failed.add(child.origin.label());
            releases.add(
                    new Release(
                            child.origin,
                            new Release.Target(child.origin.label(), "app", "default"),
                            new Release.Inputs(
                                    Sha256.hex(child.object.toString()),
                                    names(child.files),
                                    Map.of(),
                                    Map.of()),
                            (own, version) -> {
                                throw invalid;
                            },
                            new Version.Uninstalled("its removal")));
        }
    }

    /**
     * Returns a release without the objects of Flux and Argo CD in it, which become releases of
     * their own.
     */
    private Release expand(Child child, Declaration declaration)
            throws IOException, InterruptedException {
        read.addAll(declaration.files());
        var fingerprint =
                Sha256.hex(
                        declaration.settings()
                                + repository.tree().digest(declaration.files())
                                + declaration.assumed()
                                + declaration.fixed());
        Release.Source source =
                (own, version) ->
                        decrypted(declaration.source().resolve(own, version), each -> true);
        if (GitOpsKinds.of(ObjectRef.of(child.object)) != GitOpsKinds.HELM_RELEASE
                && repository.mayDeploy(declaration.files())) {
            try {
                var built = (Version.Synced) declaration.source().resolve(tools, kubernetesVersion);
                var rest =
                        decrypted(
                                built, each -> GitOpsKinds.of(ObjectRef.of(each.object())) == null);
                source = (own, version) -> rest;
                addChildren(child.origin, built, declaration.files());
            } catch (IllegalArgumentException broken) {
                failed.add(child.origin.label());
                declaration
                        .files()
                        .forEach(each ->
                                unbuilt.putIfAbsent(
                                        each,
                                        "%s does not build, so its patches and variables are not applied."
                                                .formatted(child.origin.label())));
            }
        }
        var files = new TreeSet<>(names(declaration.files()));
        files.addAll(names(child.files));
        var assumed = new TreeMap<>(declaration.assumed());
        Stream.ofNullable(unbuilt.get(repository.tree().root().resolve(child.origin.scope())))
                .forEach(each -> assumed.put(each, ""));
        return new Release(
                child.origin,
                declaration.target(),
                new Release.Inputs(fingerprint, files, assumed, declaration.fixed()),
                source,
                child.pruned ? declaration.removal() : null);
    }

    private void addChildren(Release.Origin parent, Version.Synced built, Set<Path> files)
            throws IOException, InterruptedException {
        repository.addBuilt(parent.scope(), built.manifests());
        var ancestors =
                Stream.concat(parent.ancestors().stream(), Stream.of(parent.label())).toList();
        for (var each : built.manifests()) {
            var ref = ObjectRef.of(each.object());
            var label =
                    ref.kind()
                            + "/"
                            + (ref.namespace().isEmpty() ? "" : ref.namespace() + "/")
                            + ref.name();
            if (GitOpsKinds.deploys(ref) && seen.add(List.of(parent.scope(), label))) {
                var child =
                        new Child(
                                each.object(),
                                new Release.Origin(
                                        label, parent.scope(), ancestors, built.manifests()),
                                files,
                                built.policy().prunes(each.object()));
                if (GitOpsKinds.of(ref) == GitOpsKinds.UNSUPPORTED) {
                    generators.add(label);
                }
                if (GitOpsKinds.of(ref) == GitOpsKinds.HELM_RELEASE) {
                    helmReleases.add(child);
                } else {
                    add(child);
                }
            }
        }
    }

    private Set<String> names(Set<Path> files) {
        return files.stream().map(repository.tree()::nameOf).collect(Collectors.toSet());
    }

    /**
     * Keeps some manifests, and gives the Secrets that SOPS has encrypted their keys, with made-up
     * values.
     */
    private static Version decrypted(Version version, Predicate<Manifest> kept) {
        if (!(version instanceof Version.Synced synced)) {
            return version;
        }
        var manifests =
                synced.manifests().stream()
                        .filter(kept)
                        .map(each ->
                                !each.object().has("sops")
                                        ? each
                                        : each.with(object -> {
                                            object.remove("sops");
                                            var keys =
                                                    Stream.of("data", "stringData")
                                                            .flatMap(field ->
                                                                    object
                                                                            .path(field)
                                                                            .propertyNames()
                                                                            .stream())
                                                            .toList();
                                            var data =
                                                    object.without(List.of("data", "stringData"))
                                                            .putObject("data");
                                            keys.forEach(key -> data.put(key, EMPTY_JSON));
                                        }))
                        .toList();
        return new Version.Synced(synced.label(), manifests, synced.policy(), synced.chart());
    }
}
