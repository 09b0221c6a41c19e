package dev.kaptan.rehearsal;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.cluster.ClusterSetup;
import dev.kaptan.rehearsal.gitops.RepositoryChanges;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Rehearses each changed release of a GitOps repository on a cluster of its own, several at a time.
 */
final class RepositoryRehearsal {

    /** A rehearsal waits for its tools part of the time. Each cluster takes about 100 MB. */
    private static final int THREADS = Math.min(Runtime.getRuntime().availableProcessors() + 1, 8);

    private final Tools tools;
    private final ClusterSetup setup;
    private final boolean rollback;

    RepositoryRehearsal(Tools tools, ClusterSetup setup, boolean rollback) {
        this.tools = tools;
        this.setup = setup;
        this.rollback = rollback;
    }

    /** A release that cannot be judged is left out, and stops no other. */
    List<RehearsalReport.Run> run(RepositoryChanges changes, List<KubernetesRelease> versions)
            throws IOException, InterruptedException {
        var runs = new ArrayList<RehearsalReport.Run>();
        try (var executor =
                Executors.newFixedThreadPool(
                        setup.pods() == null ? THREADS : 1,
                        Thread.ofPlatform().daemon().name("kaptan-rehearse-", 1).factory())) {
            try {
                var tasks = new ArrayList<Future<List<RehearsalReport.Run>>>();
                for (var change : changes.releases()) {
                    versions.forEach(version ->
                            tasks.add(
                                    executor.submit(() ->
                                            attempt(
                                                    change,
                                                    changes,
                                                    version,
                                                    versions.size() > 1))));
                }
                for (var task : tasks) {
                    runs.addAll(Tools.resultOf(task));
                }
            } finally {
                executor.shutdownNow();
            }
        }
        if (!changes.leftOut().isEmpty()) {
            runs.add(RehearsalReport.Run.leftOut("", changes.leftOut()));
        }
        return runs;
    }

    private List<RehearsalReport.Run> attempt(
            RepositoryChanges.Change change,
            RepositoryChanges all,
            KubernetesRelease version,
            boolean namesVersion)
            throws InterruptedException {
        var secrets = new SecretValues();
        all.secrets().forEach(secrets::addValue);
        try {
            return rehearse(change, all.provided(), version, namesVersion, secrets);
        } catch (IOException | RuntimeException failure) {
            var reason =
                    failure instanceof IllegalArgumentException
                            ? String.valueOf(failure.getMessage())
                            : failure.toString();
            return List.of(
                    RehearsalReport.Run.leftOut(change.label(), List.of(secrets.redact(reason))));
        }
    }

    /** Returns no run if the change amounts to nothing. */
    private List<RehearsalReport.Run> rehearse(
            RepositoryChanges.Change change,
            Set<String> provided,
            KubernetesRelease version,
            boolean namesVersion,
            SecretValues secrets)
            throws IOException, InterruptedException {
        var release = change.latest();
        var own = tools.forRelease(release.target().name(), release.target().namespace());
        var next =
                change.next() == null ? release.removal() : release.source().resolve(own, version);
        var old = change.old() == null ? null : change.old().source().resolve(own, version);
        if (next == null
                || (next instanceof Version.Synced after
                        && objectsOf(after)
                                .equals(
                                        old instanceof Version.Synced before
                                                ? objectsOf(before)
                                                : List.of()))) {
            return change.leftOut().isEmpty()
                    ? List.of()
                    : List.of(RehearsalReport.Run.leftOut(change.label(), change.leftOut()));
        }
        var coverage = new CoverageNotes();
        release.inputs().assumed().keySet().forEach(coverage::assume);
        change.leftOut().forEach(coverage::leaveOut);
        var plan =
                new RehearsalRun.Plan(
                        old,
                        next,
                        null,
                        new ClusterSetup(
                                setup.nodes(),
                                setup.snapshot(),
                                setup.exported(),
                                Stream.concat(change.setup().stream(), setup.objects().stream())
                                        .toList(),
                                provided,
                                setup.pods()),
                        rollback && old != null && change.next() != null,
                        change.label(),
                        change.neighbors());
        return List.of(RehearsalRun.perform(plan, own, version, namesVersion, coverage, secrets));
    }

    private static List<ObjectNode> objectsOf(Version.Synced version) {
        return version.manifests().stream().map(Manifest::object).toList();
    }
}
