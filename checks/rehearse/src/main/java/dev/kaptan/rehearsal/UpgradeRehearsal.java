package dev.kaptan.rehearsal;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.rehearsal.cluster.ClusterSetup;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.ToolSettings;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.rehearsal.tool.VersionResolver;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code kaptan rehearse} does: it installs the old version on a new cluster in memory with
 * the user's Helm or kubectl, upgrades it, and judges what has happened.
 *
 * @param versions the old and the new version, or only the new one. With an operator, a single
 *     version stays as it is, and none is needed
 * @param since the Git revision that has the old version of the single path; null for none
 * @param rollback whether to rehearse the way back too
 */
public record UpgradeRehearsal(
        List<String> versions,
        @Nullable String since,
        ToolSettings settings,
        ClusterOptions cluster,
        @Nullable OperatorUpgrade operator,
        boolean rollback) {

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

        private ClusterSetup read() throws IOException {
            var objects = new ArrayList<Manifest>();
            for (var path : setup) {
                objects.addAll(ManifestDocuments.read(path, path.toString()));
            }
            if (from == null || isBinary(from)) {
                return new ClusterSetup(nodes, from, List.of(), objects);
            }
            var exported = ManifestDocuments.read(from, from.toString());
            if (exported.isEmpty()) {
                throw new IllegalArgumentException(from + " has no objects");
            }
            return new ClusterSetup(nodes, null, exported, objects);
        }

        private static boolean isBinary(Path file) throws IOException {
            if (!Files.isRegularFile(file)) {
                return false;
            }
            try (var in = Files.newInputStream(file)) {
                return new String(in.readNBytes(512), StandardCharsets.ISO_8859_1).indexOf('\0')
                        >= 0;
            }
        }
    }

    /**
     * @throws IllegalArgumentException if the number of versions does not fit the other arguments
     */
    public UpgradeRehearsal {
        versions = List.copyOf(versions);
        if (since != null && versions.size() != 1) {
            throw new IllegalArgumentException(
                    "--since takes one path, whose old version it reads from Git");
        }
        if (versions.size() > 2 || (versions.isEmpty() && operator == null)) {
            throw new IllegalArgumentException(
                    "name the old and the new version, or only one to rehearse its install; Helm's"
                            + " options go after --");
        }
    }

    /**
     * Runs the rehearsal. No process and no temporary file is left when it returns.
     *
     * @throws IllegalArgumentException if it cannot judge, as when a chart does not render
     */
    public RehearsalReport run(Baseline baseline) throws IOException, InterruptedException {
        var secrets = new SecretValues();
        var setup = cluster.read();
        // The first cluster needs them. Meanwhile, this thread opens the port and reads the
        // versions.
        Thread.ofPlatform().daemon().name("load-kinds").start(BuiltInKinds::kinds);
        try (var tools = new Tools(settings, operator != null)) {
            var plan = plan(new VersionResolver(tools), setup);
            var runs = new ArrayList<RehearsalReport.Run>();
            for (var release : cluster.releases.stream().distinct().toList()) {
                try (var run = new RehearsalRun(plan, tools, release, secrets)) {
                    runs.add(run.perform());
                } catch (IllegalArgumentException failure) {
                    // Without the cause, whose message is not redacted.
                    throw new IllegalArgumentException(
                            (cluster.releases.size() > 1 ? "on Kubernetes " + release + ", " : "")
                                    + secrets.redact(String.valueOf(failure.getMessage())));
                }
            }
            return new RehearsalReport(subject(plan), settings.namespace(), runs, baseline);
        }
    }

    private RehearsalRun.Plan plan(VersionResolver resolver, ClusterSetup setup)
            throws IOException, InterruptedException {
        var old =
                since != null
                        ? resolver.resolve(versions.getFirst(), since)
                        : versions.size() == 2 ? resolver.resolve(versions.getFirst()) : null;
        var next = versions.isEmpty() ? null : resolver.resolve(versions.getLast());
        if (!(old instanceof Version.Chart)
                && !(next instanceof Version.Chart)
                && !(settings.values().isEmpty() && settings.assignments().isEmpty())) {
            throw new IllegalArgumentException("--values and --set need a chart");
        }
        if (operator != null && old == null) {
            return new RehearsalRun.Plan(next, null, operator, setup, rollback);
        }
        boolean reversible =
                next instanceof Version.Chart
                        ? old instanceof Version.Chart || (old == null && setup.isCopy())
                        : old instanceof Version.Plain;
        if (rollback && !reversible && (since == null || old != null)) {
            throw new IllegalArgumentException(
                    "--rollback needs an old version of the same type as the new one");
        }
        return new RehearsalRun.Plan(old, next, operator, setup, rollback && reversible);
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
