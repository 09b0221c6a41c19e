package dev.kaptan.rehearsal;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.cluster.ClusterSetup;
import dev.kaptan.rehearsal.cluster.RealPods;
import dev.kaptan.rehearsal.gitops.RepositoryChanges;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.Charts;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.SourceTree;
import dev.kaptan.rehearsal.tool.ToolSettings;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.rehearsal.tool.VersionResolver;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What {@code kaptan rehearse} does: it installs the old version on a new cluster in memory with
 * the user's Helm or kubectl, upgrades it, and judges what has happened.
 *
 * @param rollback whether to rehearse the way back too
 */
public record UpgradeRehearsal(
        Versions versions,
        ToolSettings settings,
        ClusterOptions cluster,
        @Nullable OperatorUpgrade operator,
        boolean rollback) {

    /**
     * What is compared.
     *
     * @param names the old and the new version, or only the new one. With an operator, a single
     *     version stays as it is, and none is needed
     * @param since the Git revision that has the old version of the single path; null for none
     * @param oldValues files that only the old chart gets. With them, a single chart is both
     *     versions
     */
    public record Versions(
            List<String> names,
            @Nullable String since,
            List<Path> oldValues,
            List<Path> newValues) {

        /**
         * @throws UserException if the number of names does not fit
         */
        public Versions {
            names = List.copyOf(names);
            if (since != null && names.size() != 1) {
                throw new UserException(
                        "--since takes one path, whose old version it reads from Git");
            }
        }
    }

    /**
     * The clusters of the rehearsal.
     *
     * @param releases one cluster is started for each
     * @param from a snapshot, or the output of {@code kubectl get -o yaml}; null for an empty
     *     cluster
     * @param setup files and directories with further objects
     */
    public record ClusterOptions(
            List<KubernetesRelease> releases, int nodes, @Nullable Path from, List<Path> setup) {

        private ClusterSetup read(@Nullable RealPods pods) throws IOException {
            var objects = new ArrayList<Manifest>();
            for (var path : setup) {
                objects.addAll(ManifestDocuments.read(path, path.toString()));
            }
            if (from == null || (Files.isRegularFile(from) && SnapshotFile.isArchive(from))) {
                return new ClusterSetup(nodes, from, List.of(), objects, Set.of(), pods);
            }
            var exported = ManifestDocuments.read(from, from.toString());
            if (exported.isEmpty()) {
                throw new UserException(from + " has no objects");
            }
            return new ClusterSetup(nodes, null, exported, objects, Set.of(), pods);
        }
    }

    /**
     * @throws UserException if the number of versions does not fit the other arguments
     */
    public UpgradeRehearsal {
        if (versions.names.size() > 2 || (versions.names.isEmpty() && operator == null)) {
            throw new UserException(
                    "name the old and the new version, or only one to rehearse its install; Helm's"
                            + " options go after --");
        }
    }

    /**
     * Runs the rehearsal. No process and no temporary file is left when it returns.
     *
     * @param pods null to simulate them
     * @throws UserException if it cannot judge, as when a chart does not render. In a GitOps
     *     repository, such a release is left out instead
     */
    public RehearsalReport run(RehearsalReport.Policy policy, @Nullable RealPods pods)
            throws IOException, InterruptedException {
        var setup = cluster.read(pods);
        var releases = cluster.releases.stream().distinct().toList();
        // The first cluster needs them. Meanwhile, this thread opens the port and reads the
        // versions.
        Thread.ofPlatform().daemon().name("load-kinds").start(BuiltInKinds::kinds);
        try (var tools =
                Tools.open(settings, operator != null, pods == null ? List.of() : pods.online())) {
            var changes = operator == null ? repositoryChanges(tools) : null;
            if (changes != null) {
                if (Stream.of(
                                settings.values(),
                                settings.assignments(),
                                versions.oldValues,
                                versions.newValues)
                        .anyMatch(each -> !each.isEmpty())) {
                    throw new UserException(
                            "a GitOps repository has its own values: leave out --values and --set");
                }
                return new RehearsalReport(
                        repositorySubject(),
                        new RepositoryRehearsal(tools, setup, rollback).run(changes, releases),
                        policy);
            }
            var plan = plan(new VersionResolver(tools), setup);
            var runs = new ArrayList<RehearsalReport.Run>();
            for (var release : releases) {
                runs.add(
                        RehearsalRun.perform(
                                plan,
                                tools,
                                release,
                                releases.size() > 1,
                                new CoverageNotes(),
                                new SecretValues()));
            }
            return new RehearsalReport(subject(plan), runs, policy);
        }
    }

    /** Returns null unless the versions are folders with the objects of Flux or Argo CD. */
    private @Nullable RepositoryChanges repositoryChanges(Tools tools)
            throws IOException, InterruptedException {
        var paths = versions.names.stream().map(Path::of).toList();
        var since = versions.since;
        var version = cluster.releases.getFirst();
        if (since != null && Files.exists(paths.getFirst()) && !Charts.isChart(paths.getFirst())) {
            var path = paths.getFirst().toRealPath();
            var tree = SourceTree.of(path, tools);
            return RepositoryChanges.between(
                    tree.at(since, tools), tree, tree.root().relativize(path), tools, version);
        }
        if (!paths.stream().allMatch(each -> Files.isDirectory(each) && !Charts.isChart(each))) {
            return null;
        }
        var old =
                paths.size() == 2
                        ? paths.getFirst().toRealPath()
                        : Files.createDirectory(tools.newPath("empty"));
        return RepositoryChanges.between(
                new SourceTree(old),
                new SourceTree(paths.getLast().toRealPath()),
                Path.of(""),
                tools,
                version);
    }

    private String repositorySubject() {
        return "the changes %s"
                .formatted(
                        versions.since != null
                                ? "to %s since %s"
                                        .formatted(versions.names.getFirst(), versions.since)
                                : versions.names.size() == 2
                                        ? "from %s to %s"
                                                .formatted(
                                                        versions.names.getFirst(),
                                                        versions.names.getLast())
                                        : "that install " + versions.names.getFirst());
    }

    private RehearsalRun.Plan plan(VersionResolver resolver, ClusterSetup setup)
            throws IOException, InterruptedException {
        var names = versions.names;
        var since = versions.since;
        var old =
                since != null
                        ? resolver.resolve(names.getFirst(), since)
                        : names.size() == 2 || (names.size() == 1 && !versions.oldValues.isEmpty())
                                ? resolver.resolve(names.getFirst())
                                : null;
        old = old == null ? null : VersionResolver.withValues(old, versions.oldValues);
        var next =
                names.isEmpty()
                        ? null
                        : VersionResolver.withValues(
                                resolver.resolve(names.getLast()), versions.newValues);
        if (!versions.oldValues.isEmpty()
                && next instanceof Version.Chart chart
                && settings.options().stream().noneMatch(each -> each.endsWith("reuse-values"))) {
            // Helm keeps the old values if it gets no new ones.
            next =
                    new Version.Chart(
                            chart.label(),
                            chart.path(),
                            chart.values(),
                            chart.crds(),
                            List.of("--reset-values"),
                            chart.crdPolicy());
        }
        if (!(old instanceof Version.Chart)
                && !(next instanceof Version.Chart)
                && !(settings.values().isEmpty() && settings.assignments().isEmpty())) {
            throw new UserException("--values and --set need a chart");
        }
        if (operator != null && old == null) {
            return new RehearsalRun.Plan(next, null, operator, setup, rollback, "", List.of());
        }
        boolean reversible =
                next instanceof Version.Chart
                        ? old instanceof Version.Chart || (old == null && setup.isCopy())
                        : old != null && !(old instanceof Version.Chart);
        if (rollback && !reversible && (since == null || old != null)) {
            throw new UserException(
                    "--rollback needs an old version of the same type as the new one");
        }
        return new RehearsalRun.Plan(
                old, next, operator, setup, rollback && reversible, "", List.of());
    }

    private String subject(RehearsalRun.Plan plan) {
        var old = plan.old();
        var next = plan.next();
        if (next == null) {
            return "the upgrade of the operator";
        }
        if (old == null && !plan.setup().isCopy()) {
            return "the install of " + next.label();
        }
        return "the upgrade from %s to %s"
                .formatted(old == null ? cluster.from : old.label(), next.label());
    }
}
