package dev.kaptan.rehearsal;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.observation.timeline.TimelineRenderer;
import dev.kaptan.rehearsal.cluster.ClusterSetup;
import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Provenance;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.judge.UpgradeFinding;
import dev.kaptan.rehearsal.judge.UpgradeJudge;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.ChartProbe;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** The steps of a rehearsal on one cluster. */
final class RehearsalRun implements AutoCloseable {

    private static final int MAX_TIMELINE_ENTRIES = 2_000;

    /**
     * What to rehearse.
     *
     * @param old null for an install, or if the cluster has the old version already
     * @param next null if only an operator changes
     * @param release its name in a GitOps repository; empty otherwise
     * @param neighbors objects of other releases that refer to this one
     */
    record Plan(
            @Nullable Version old,
            @Nullable Version next,
            @Nullable OperatorUpgrade operator,
            ClusterSetup setup,
            boolean rollback,
            String release,
            List<Manifest> neighbors) {}

    private final Plan plan;
    private final Tools tools;
    private final KubernetesRelease release;
    private final SecretValues secrets;
    private final RehearsalCluster cluster;
    private final Installer installer;
    private final CoverageNotes coverage;
    private final InstalledVersion installed;
    private @Nullable RunningOperator operator;

    private RehearsalRun(
            Plan plan,
            Tools tools,
            KubernetesRelease release,
            SecretValues secrets,
            CoverageNotes coverage) {
        this.plan = plan;
        this.coverage = coverage;
        this.tools = tools;
        this.release = release;
        this.secrets = secrets;
        cluster =
                new RehearsalCluster(
                        release, tools.port(), plan.setup(), tools.settings().namespace(), secrets);
        installer =
                new Installer(
                        cluster,
                        tools,
                        release,
                        plan.old() instanceof Version.Chart
                                || plan.next() instanceof Version.Chart
                                || !plan.release().isEmpty());
        installed = new InstalledVersion(cluster, tools.settings(), plan.setup(), coverage);
    }

    /**
     * Rehearses a plan on a new cluster.
     *
     * @param namesVersion whether an error names the Kubernetes version
     * @throws UserException if there is nothing to judge, as when the old version does not install
     */
    static RehearsalReport.Run perform(
            Plan plan,
            Tools tools,
            KubernetesRelease release,
            boolean namesVersion,
            CoverageNotes coverage,
            SecretValues secrets)
            throws IOException, InterruptedException {
        try (var run = new RehearsalRun(plan, tools, release, secrets, coverage)) {
            return run.perform();
        } catch (IllegalArgumentException failure) {
            // Without the cause, whose message is not redacted.
            throw new UserException(
                    (namesVersion ? "on Kubernetes " + release + ", " : "")
                            + secrets.redact(String.valueOf(failure.getMessage())));
        }
    }

    private RehearsalReport.Run perform() throws IOException, InterruptedException {
        var manifests = installOld();
        var files = cluster.files();
        var healthy =
                exercise(plan.setup().isCopy() || !files.isEmpty(), null).withLastingFiles(files);
        cluster.setRunning(false);
        var stored = installed.currentRelease();
        long start = cluster.timeline().position();
        var next = plan.next();
        var upgrade =
                transition(
                        healthy,
                        manifests,
                        "new operator",
                        OperatorUpgrade::newCommand,
                        next == null ? null : () -> installer.apply(next),
                        after -> provenance(plan.old(), next, manifests, after));
        var findings = judge(upgrade);
        if (!upgrade.attempt().succeeded() && findings.stream().allMatch(UpgradeFinding::warning)) {
            throw new UserException(
                    "the upgrade did not complete, for a reason that "
                            + (plan.setup().pods() == null ? "was there before: " : "is left out: ")
                            + String.join("; ", UpgradeJudge.unready(upgrade.after().state())));
        }
        var rollback = plan.rollback() ? rollBack(upgrade, stored) : List.<UpgradeFinding>of();
        var entries =
                cluster.timeline().since(start).stream()
                        .limit(MAX_TIMELINE_ENTRIES)
                        .map(RehearsalRun::withoutSecrets)
                        .toList();
        return new RehearsalReport.Run(
                new RehearsalReport.Target(
                        plan.release(),
                        tools.settings().namespace(),
                        Version.chartOf(next) != null,
                        release.toString()),
                findings,
                rollback,
                coverage.of(upgrade, cluster, secrets),
                timeline(entries, secrets));
    }

    /** The result holds on to no cluster. */
    private static Supplier<String> timeline(List<TimelineEntry> entries, SecretValues secrets) {
        return () -> TimelineRenderer.rows(entries, secrets::redact);
    }

    /** Manifests in a GitOps repository are the user's own. Others may be a vendor's. */
    private Provenance provenance(
            @Nullable Version old,
            @Nullable Version next,
            Map<ObjectRef, Manifest> before,
            Map<ObjectRef, Manifest> after)
            throws IOException, InterruptedException {
        var chart = Version.chartOf(next);
        if (chart == null) {
            return plan.release().isEmpty()
                    ? Provenance.UNKNOWN
                    : Provenance.by(Provenance.Author.USER);
        }
        if (Version.chartOf(old) == null && !before.isEmpty() && !chart.values().isEmpty()) {
            coverage.assume(
                    "The new chart reads your values. Name the old chart too to check that.");
        }
        return new ChartProbe(tools, release.gitVersion())
                .examine(Version.chartOf(old), chart, before, after);
    }

    private static TimelineEntry withoutSecrets(TimelineEntry entry) {
        return entry
                                instanceof
                                TimelineEntry.Rejected(
                                        var time,
                                        var client,
                                        var request,
                                        var code,
                                        var message)
                        && request.contains(" secrets")
                ? new TimelineEntry.Rejected(
                        time, client, request, code, SecretValues.withoutQuotedValues(message))
                : entry;
    }

    private List<UpgradeFinding> judge(Transition transition) {
        return UpgradeJudge.judge(transition).stream()
                .map(each -> each.mapLines(secrets::redact))
                .toList();
    }

    /** Returns the manifests of the old version, once it has settled. */
    private Map<ObjectRef, Manifest> installOld() throws IOException, InterruptedException {
        var old = plan.old();
        var operators = plan.operator();
        cluster.setRunning(true);
        if (plan.setup().isCopy() || !plan.setup().objects().isEmpty()) {
            cluster.settle();
        }
        var manifests =
                old == null
                        ? installed.manifests(plan.next())
                        : requireInstalled(old, installer.apply(old));
        cluster.restore(plan.neighbors());
        if (operators != null) {
            operator =
                    new RunningOperator(
                            "old operator",
                            operators.oldCommand(),
                            operators.quietPeriod(),
                            cluster,
                            tools);
            cluster.add(operators.samples());
        }
        settle();
        return manifests;
    }

    private Map<ObjectRef, Manifest> requireInstalled(Version old, Installer.Result result)
            throws InterruptedException {
        if (result.attempt().succeeded()) {
            return result.manifests();
        }
        var rejections = result.attempt().rejections();
        var reason =
                rejections.isEmpty()
                        ? String.join("; ", UpgradeJudge.unready(cluster.diagnose()))
                        : rejections.getFirst().describe();
        throw new UserException(
                "the old version, %s, does not install: %s%s"
                        .formatted(
                                old.label(),
                                reason.replaceAll("\\s+", " "),
                                reason.matches("(?s).*(no matches for kind|not found).*")
                                        ? ". If your cluster has what is missing, add it with"
                                                + " --setup"
                                        : ""));
    }

    private List<UpgradeFinding> rollBack(Transition upgrade, @Nullable ObjectNode stored)
            throws IOException, InterruptedException {
        var old = plan.old();
        Step step = old == null ? null : () -> installer.apply(old);
        if (plan.next() instanceof Version.Chart chart) {
            if (stored == null) {
                throw new UserException("--rollback needs an old release to return to");
            }
            var revision = Json.text(stored, "metadata", "labels", "version");
            step =
                    () ->
                            installer.rollBack(
                                    new Version.Chart(
                                            chart.label(),
                                            chart.path(),
                                            chart.values(),
                                            List.of(),
                                            List.of(),
                                            Version.CrdPolicy.SKIP),
                                    revision);
        }
        return judge(
                transition(
                        upgrade.healthy(),
                        upgrade.after().manifests(),
                        "old operator",
                        OperatorUpgrade::oldCommand,
                        step,
                        after ->
                                new Provenance(
                                        Provenance.Author.UNKNOWN,
                                        upgrade.provenance().generated(),
                                        List.of())));
    }

    @FunctionalInterface
    private interface Step {
        Installer.Result run() throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Probe {
        Provenance examine(Map<ObjectRef, Manifest> after) throws IOException, InterruptedException;
    }

    /**
     * @param step null if only the operator changes
     */
    private Transition transition(
            ClusterState healthy,
            Map<ObjectRef, Manifest> manifests,
            String operatorName,
            Function<OperatorUpgrade, String> command,
            @Nullable Step step,
            Probe probe)
            throws IOException, InterruptedException {
        var before =
                side(
                        cluster.stateWithEvents(),
                        manifests,
                        Map.of(),
                        (ref, manifest) -> !ref.is(ObjectRef.CRD));
        var assumed = cluster.assumptions().keySet();
        cluster.takeChanges();
        stopOperator();
        var result =
                step == null
                        ? new Installer.Result(new Transition.Attempt(true, List.of()), manifests)
                        : step.run();
        var operators = plan.operator();
        if (operators != null) {
            operator =
                    new RunningOperator(
                            operatorName,
                            command.apply(operators),
                            operators.quietPeriod(),
                            cluster,
                            tools);
        }
        settle();
        var observed = cluster.observe(healthy);
        var changes = cluster.takeChanges();
        var after =
                side(
                        observed,
                        result.manifests(),
                        manifests,
                        (ref, manifest) -> {
                            var old = manifests.get(ref);
                            return (old == null || !old.object().equals(manifest.object()))
                                    && (!ref.is(ObjectRef.CRD)
                                            || manifest.source().equals(Transition.CRD_FOLDER));
                        });
        var replaced = exercise(true, observed);
        // Nearly every cluster provisions volumes, so that needs no warning. Nor does an API that
        // the rest of the repository uses.
        var added = new LinkedHashMap<ObjectRef, List<String>>();
        cluster.assumptions()
                .forEach((text, object) -> {
                    if (!assumed.contains(text)
                            && !manifests.isEmpty()
                            && !object.is("StorageClass")
                            && !(object.isCustom()
                                    && plan.setup().provided().contains(object.group()))) {
                        added.computeIfAbsent(object, any -> new ArrayList<>()).add(text);
                    }
                });
        return new Transition(
                healthy,
                before,
                changes,
                result.attempt(),
                after,
                replaced,
                added,
                probe.examine(result.manifests()),
                operators != null);
    }

    private Transition.Side side(
            ClusterState state,
            Map<ObjectRef, Manifest> manifests,
            Map<ObjectRef, Manifest> earlier,
            BiPredicate<ObjectRef, Manifest> compared) {
        var installs = new HashMap<ObjectRef, Transition.Comparison>();
        manifests.forEach((ref, manifest) -> {
            var comparison =
                    !ClusterState.isHook(manifest.object()) && compared.test(ref, manifest)
                            ? cluster.compare(
                                    ref,
                                    manifest,
                                    !ref.is(ObjectRef.CRD)
                                            && dropsFields(earlier.get(ref), manifest))
                            : null;
            if (comparison != null) {
                installs.put(ref, comparison);
            }
        });
        return new Transition.Side(manifests, state, installs);
    }

    private static boolean dropsFields(@Nullable Manifest old, Manifest next) {
        return old != null
                && !ObjectFields.of(next.object())
                        .keySet()
                        .containsAll(ObjectFields.of(old.object()).keySet());
    }

    /** Runs each CronJob once, replaces all Pods if asked to, and returns the state after that. */
    private ClusterState exercise(boolean replacePods, @Nullable ClusterState earlier)
            throws InterruptedException {
        boolean trials = cluster.startTrials();
        if ((replacePods && cluster.deletePods()) || trials) {
            settle();
        }
        var state = cluster.observe(earlier);
        if (trials) {
            cluster.endTrials();
            cluster.settle();
        }
        return state;
    }

    private void settle() throws InterruptedException {
        if (operator == null) {
            cluster.settle();
        } else {
            operator.settle();
        }
    }

    private void stopOperator() {
        if (operator != null) {
            operator.close();
            operator = null;
        }
    }

    @Override
    public void close() {
        try (cluster) {
            stopOperator();
        }
    }
}
