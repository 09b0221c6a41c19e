package dev.kaptan.rehearsal.gitops;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.rehearsal.tool.SourceTree;
import dev.kaptan.rehearsal.tool.Tools;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What differs between two versions of a GitOps repository.
 *
 * @param leftOut lines that name the changed files that no release reads
 * @param provided the names of the objects that the new version has for its Pods, in any release,
 *     and of the API groups that it uses
 * @param secrets the values that releases take from Secrets, in either version
 */
public record RepositoryChanges(
        List<Change> releases, List<String> leftOut, Set<String> provided, Set<String> secrets) {

    /** Prose and pictures configure a cluster only through a release that reads them. */
    private static final Pattern DOCUMENT =
            Pattern.compile("(?i).*\\.(md|rst|adoc|pdf|png|jpe?g|gif|svg|webp)");

    private static final Pattern HELMFILE =
            Pattern.compile("(.*/)?helmfile[^/]*(/.*)?\\.(ya?ml|gotmpl)");

    /**
     * A release that differs.
     *
     * @param old null if it is new
     * @param next null if it is removed
     * @param setup its Namespace, whose labels decide what is admitted; empty if the repository
     *     lacks it
     */
    public record Change(
            String label, @Nullable Release old, @Nullable Release next, List<Manifest> setup) {

        public Release latest() {
            return Objects.requireNonNull(next == null ? old : next);
        }

        /** Returns a line for each changed input that a rehearsal cannot use. */
        public List<String> leftOut() {
            if (old == null || next == null) {
                return List.of();
            }
            var before = old.inputs();
            var after = next.inputs();
            return Stream.concat(
                            ObjectFields.differing(before.assumed(), after.assumed()).stream()
                                    .map("A change to what is only assumed: %s"::formatted),
                            after.fixed().keySet().stream()
                                    .filter(each ->
                                            before.fixed().containsKey(each)
                                                    && !Objects.equals(
                                                            before.fixed().get(each),
                                                            after.fixed().get(each)))
                                    .map("The change of the %s."::formatted))
                    .toList();
        }

        /**
         * Returns the routes beside it that stay as they are, and so must go on finding its
         * Services.
         */
        public List<Manifest> neighbors() {
            if (old == null || next == null) {
                return List.of();
            }
            var earlier = old.origin().siblings().stream().map(Manifest::object).toList();
            return next.origin().siblings().stream()
                    .filter(each ->
                            each.kind().matches("Ingress|(HTTP|GRPC|TLS|TCP|UDP)Route")
                                    && each.namespace().equals(next.target().namespace())
                                    && earlier.contains(each.object()))
                    .toList();
        }
    }

    /**
     * Compares two trees.
     *
     * @param path limits the result to what reads files there; empty for all
     * @return null if neither tree uses Flux, Argo CD or Helmfile for that path
     */
    public static @Nullable RepositoryChanges between(
            SourceTree oldTree,
            SourceTree newTree,
            Path path,
            Tools tools,
            KubernetesRelease kubernetesVersion)
            throws IOException, InterruptedException {
        var remotes =
                !Files.exists(newTree.root().resolve(".git"))
                        ? List.<String>of()
                        : Files.readAllLines(
                                        tools.outputOf(
                                                "cannot read the remotes",
                                                List.of(
                                                        "git",
                                                        "-C",
                                                        newTree.root().toString(),
                                                        "remote",
                                                        "--verbose"),
                                                Map.of()))
                                .stream()
                                .map(each -> each.split("\\s+", -1)[1])
                                .toList();
        var before = new Repository(oldTree, remotes, tools);
        var after = new Repository(newTree, remotes, tools);
        Predicate<String> concerns =
                name -> path.toString().isEmpty() || Path.of(name).startsWith(path);
        var old = new ReleaseFinder(before, tools, kubernetesVersion);
        var next = new ReleaseFinder(after, tools, kubernetesVersion);
        Predicate<Release> concerned =
                release -> release.inputs().files().stream().anyMatch(concerns);
        if (Stream.of(old, next).flatMap(each -> each.releases().stream()).noneMatch(concerned)
                && after.texts().keySet().stream()
                        .map(newTree::nameOf)
                        .noneMatch(concerns.and(HELMFILE.asMatchPredicate()))) {
            return null;
        }
        var changes =
                pair(old, next).stream().filter(each -> concerned.test(each.latest())).toList();
        var unread = new TreeSet<String>();
        for (var repository : List.of(before, after)) {
            for (var file : repository.files()) {
                var name = repository.tree().nameOf(file);
                var oldFile = oldTree.root().resolve(name);
                var newFile = newTree.root().resolve(name);
                if (concerns.test(name)
                        && !old.reads(oldFile)
                        && !next.reads(newFile)
                        && !DOCUMENT.matcher(name).matches()
                        && !isSame(oldFile, newFile)) {
                    unread.add(name);
                }
            }
        }
        var generators = next.generators();
        var unsupported =
                "No HelmRelease, Kustomization or Application reads these changed files%s: "
                        .formatted(
                                generators.isEmpty()
                                        ? ""
                                        : ", and a generator such as %s is not supported"
                                                .formatted(generators.getFirst()));
        var leftOut = new ArrayList<String>();
        unread.stream()
                .collect(Collectors.partitioningBy(HELMFILE.asMatchPredicate()))
                .forEach((helmfile, names) -> {
                    if (!names.isEmpty()) {
                        leftOut.add(
                                (helmfile ? "Helmfile is not supported: " : unsupported)
                                        + String.join(", ", names));
                    }
                });
        return new RepositoryChanges(
                changes,
                leftOut,
                changes.isEmpty() ? Set.of() : after.providedNames(),
                Stream.concat(before.secrets().stream(), after.secrets().stream())
                        .collect(Collectors.toSet()));
    }

    /** Follows no link, because it may lead outside the repository. */
    private static boolean isSame(Path old, Path next) throws IOException {
        if (Files.isSymbolicLink(old) && Files.isSymbolicLink(next)) {
            return Files.readSymbolicLink(old).equals(Files.readSymbolicLink(next));
        }
        return Files.isRegularFile(old, LinkOption.NOFOLLOW_LINKS)
                && Files.isRegularFile(next, LinkOption.NOFOLLOW_LINKS)
                && Files.mismatch(old, next) < 0;
    }

    /** A release that several clusters have is told apart by its scope. */
    private static List<Change> pair(ReleaseFinder old, ReleaseFinder next) {
        var repeated =
                Stream.of(old, next)
                        .flatMap(each ->
                                each.releases().stream()
                                        .collect(
                                                Collectors.groupingBy(
                                                        release -> release.target().key(),
                                                        Collectors.counting()))
                                        .entrySet()
                                        .stream())
                        .filter(each -> each.getValue() > 1)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        Function<Release, String> scope =
                each ->
                        repeated.contains(each.target().key())
                                ? " in " + each.origin().scope()
                                : "";
        var before = new LinkedHashMap<String, Release>();
        old.releases().forEach(each -> before.put(each.target().key() + scope.apply(each), each));
        var changes = new ArrayList<Change>();
        for (var release : next.releases()) {
            var earlier = before.remove(release.target().key() + scope.apply(release));
            if (earlier == null
                    || !earlier.inputs().fingerprint().equals(release.inputs().fingerprint())) {
                changes.add(
                        new Change(
                                release.origin().label() + scope.apply(release),
                                earlier,
                                release,
                                (earlier == null ? next : old)
                                        .namespaceOf(earlier == null ? release : earlier)));
            }
        }
        // What a broken release has applied so far stays in the cluster.
        before.values().stream()
                .filter(each ->
                        Stream.concat(
                                        each.origin().ancestors().stream(),
                                        Stream.of(each.origin().label()))
                                .noneMatch(next.failed()::contains))
                .forEach(each ->
                        changes.add(
                                new Change(
                                        "the removal of "
                                                + each.origin().label()
                                                + scope.apply(each),
                                        each,
                                        null,
                                        old.namespaceOf(each))));
        return changes;
    }
}
