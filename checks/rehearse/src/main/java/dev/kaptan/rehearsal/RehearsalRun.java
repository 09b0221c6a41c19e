package dev.kaptan.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.observation.timeline.TimelineRenderer;
import dev.kaptan.rehearsal.cluster.ClusterSetup;
import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.judge.UpgradeFinding;
import dev.kaptan.rehearsal.judge.UpgradeJudge;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.HelmRelease;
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
import java.util.regex.Pattern;

/** The steps of a rehearsal on one cluster. */
final class RehearsalRun implements AutoCloseable {

    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final int MAX_TIMELINE_ENTRIES = 2_000;

    /**
     * What to rehearse.
     *
     * @param old null for an install, or if the cluster has the old version already
     * @param next null if only an operator changes
     */
    record Plan(
            @Nullable Version old,
            @Nullable Version next,
            @Nullable OperatorUpgrade operator,
            ClusterSetup setup,
            boolean rollback) {}

    private final Plan plan;
    private final Tools tools;
    private final KubernetesRelease release;
    private final SecretValues secrets;
    private final RehearsalCluster cluster;
    private final Installer installer;
    private final Map<String, List<String>> notes = new LinkedHashMap<>();
    private @Nullable RunningOperator operator;

    RehearsalRun(Plan plan, Tools tools, KubernetesRelease release, SecretValues secrets) {
        this.plan = plan;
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
                                || plan.next() instanceof Version.Chart);
    }

    /**
     * @throws IllegalArgumentException if there is nothing to judge, as when the old version does
     *     not install
     */
    RehearsalReport.Run perform() throws IOException, InterruptedException {
        var manifests = installOld();
        var healthy = exercise(plan.setup().isCopy());
        cluster.setRunning(false);
        notes.put("Not ready before the upgrade either", UpgradeJudge.unready(healthy));
        var stored = currentRelease();
        long start = cluster.timeline().position();
        var next = plan.next();
        var upgrade =
                transition(
                        healthy,
                        manifests,
                        "new operator",
                        OperatorUpgrade::newCommand,
                        next == null ? null : () -> installer.apply(next));
        var findings = judge(upgrade);
        if (!upgrade.attempt().succeeded() && findings.stream().allMatch(UpgradeFinding::warning)) {
            throw new IllegalArgumentException(
                    "the upgrade did not complete, for a reason that was there before: "
                            + String.join("; ", UpgradeJudge.unready(upgrade.after().state())));
        }
        var rollback = plan.rollback() ? rollBack(upgrade, stored) : List.<UpgradeFinding>of();
        if (next instanceof Version.Plain) {
            notes.put(
                    "Left behind, because kubectl apply deletes nothing",
                    manifests.keySet().stream()
                            .filter(each ->
                                    !upgrade.after().manifests().containsKey(each)
                                            && upgrade.after().state().get(each) != null)
                            .map(ObjectRef::toString)
                            .toList());
        }
        notes.put("Assumed", List.copyOf(cluster.assumptions().keySet()));
        notes.put("Skipped, because no Pod really runs", cluster.skippedWebhooks());
        notes.put("Could not be created", cluster.refusedObjects());
        notes.replaceAll((heading, lines) -> lines.stream().map(secrets::redact).toList());
        var entries =
                cluster.timeline().since(start).stream()
                        .limit(MAX_TIMELINE_ENTRIES)
                        .map(RehearsalRun::withoutSecrets)
                        .toList();
        return new RehearsalReport.Run(
                release.toString(),
                findings,
                rollback,
                notes,
                () -> secrets.redact(TimelineRenderer.rows(entries)));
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
                .map(each -> each.mapCause(secrets::redact))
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
                old == null ? installedManifests() : requireInstalled(old, installer.apply(old));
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

    private Map<ObjectRef, Manifest> requireInstalled(Version old, Installer.Result result) {
        if (result.attempt().succeeded()) {
            return result.manifests();
        }
        var rejections = result.attempt().rejections();
        var reason =
                rejections.isEmpty()
                        ? String.join("; ", UpgradeJudge.unready(cluster.stateWithEvents()))
                        : rejections.getFirst().describe();
        throw new IllegalArgumentException(
                "the old version, %s, does not install: %s%s"
                        .formatted(
                                old.label(),
                                reason.replaceAll("\\s+", " "),
                                reason.matches("(?s).*(no matches for kind|not found).*")
                                        ? ". If your cluster has what is missing, add it with"
                                                + " --setup"
                                        : ""));
    }

    /** Returns what the user has last applied to the cluster of which this is a copy. */
    private Map<ObjectRef, Manifest> installedManifests() {
        if (plan.next() instanceof Version.Chart chart) {
            var stored = currentRelease();
            if (stored != null
                    && cluster.state().ofKind(ObjectRef.CRD).isEmpty()
                    && !chart.crds().isEmpty()) {
                cluster.add(chart.crds());
                notes.put(
                        "Not compared",
                        List.of("The copy has no CRDs, so it got those of the new chart."));
            }
            if (stored == null && plan.setup().isCopy()) {
                requireNoOtherRelease();
                notes.put(
                        "Rehearsed as an install",
                        List.of(
                                "The cluster has no Secret of the release %s in the namespace %s."
                                        .formatted(
                                                tools.settings().release(),
                                                tools.settings().namespace())));
            }
            return stored == null ? Map.of() : cluster.index(HelmRelease.manifests(stored));
        }
        var applied = new ArrayList<Manifest>();
        if (plan.next() instanceof Version.Plain next) {
            var state = cluster.state();
            for (var ref : cluster.index(next.manifests()).keySet()) {
                var live = state.get(ref);
                var text =
                        live == null
                                ? ""
                                : Json.text(live, "metadata", "annotations", LAST_APPLIED);
                if (!text.isEmpty()) {
                    applied.add(new Manifest(LAST_APPLIED, Json.parseObject(text.getBytes(UTF_8))));
                }
            }
        }
        return cluster.index(applied);
    }

    /** A second release beside the user's would look safe. */
    private void requireNoOtherRelease() {
        var others =
                cluster.state().ofKind("Secret").stream()
                        .filter(each ->
                                Json.text(each, "metadata", "labels", "owner").equals("helm"))
                        .map(each ->
                                "--release %s -n %s"
                                        .formatted(
                                                Json.text(each, "metadata", "labels", "name"),
                                                ObjectRef.of(each).namespace()))
                        .distinct()
                        .toList();
        if (!others.isEmpty()) {
            throw new IllegalArgumentException(
                    "the cluster has no deployed release %s in the namespace %s; name one: %s"
                            .formatted(
                                    tools.settings().release(),
                                    tools.settings().namespace(),
                                    String.join(", ", others)));
        }
    }

    /** Returns the Secret of the revision that is deployed, or null. */
    private @Nullable ObjectNode currentRelease() {
        var settings = tools.settings();
        return cluster.state().ofKind("Secret").stream()
                .filter(each ->
                        ObjectRef.of(each).namespace().equals(settings.namespace())
                                && ObjectRef.of(each)
                                        .name()
                                        .matches(
                                                Pattern.quote(
                                                                HelmRelease.secretPrefix(
                                                                        settings.release()))
                                                        + "\\d+")
                                && Json.text(each, "metadata", "labels", "status")
                                        .equals("deployed"))
                .findFirst()
                .orElse(null);
    }

    private List<UpgradeFinding> rollBack(Transition upgrade, @Nullable ObjectNode stored)
            throws IOException, InterruptedException {
        var old = plan.old();
        Step step = old == null ? null : () -> installer.apply(old);
        if (plan.next() instanceof Version.Chart chart) {
            if (stored == null) {
                throw new IllegalArgumentException("--rollback needs an old release to return to");
            }
            var revision = Json.text(stored, "metadata", "labels", "version");
            step =
                    () ->
                            installer.rollBack(
                                    new Version.Chart(
                                            chart.label(), chart.path(), chart.values(), List.of()),
                                    revision);
        }
        return judge(
                transition(
                        upgrade.healthy(),
                        upgrade.after().manifests(),
                        "old operator",
                        OperatorUpgrade::oldCommand,
                        step));
    }

    @FunctionalInterface
    private interface Step {
        Installer.Result run() throws IOException, InterruptedException;
    }

    /**
     * @param step null if only the operator changes
     */
    private Transition transition(
            ClusterState healthy,
            Map<ObjectRef, Manifest> manifests,
            String operatorName,
            Function<OperatorUpgrade, String> command,
            @Nullable Step step)
            throws IOException, InterruptedException {
        var before = side(manifests, (ref, manifest) -> !ref.is(ObjectRef.CRD));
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
        var changes = cluster.takeChanges();
        var after =
                side(
                        result.manifests(),
                        (ref, manifest) -> {
                            var old = manifests.get(ref);
                            return (old == null || !old.object().equals(manifest.object()))
                                    && (!ref.is(ObjectRef.CRD)
                                            || manifest.source().equals(Transition.CRD_FOLDER));
                        });
        var replaced = exercise(true);
        // Nearly every cluster provisions volumes, so that needs no warning.
        var added = new LinkedHashMap<ObjectRef, List<String>>();
        cluster.assumptions()
                .forEach((text, object) -> {
                    if (!assumed.contains(text)
                            && !manifests.isEmpty()
                            && !object.is("StorageClass")) {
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
                operators != null);
    }

    private Transition.Side side(
            Map<ObjectRef, Manifest> manifests, BiPredicate<ObjectRef, Manifest> compared) {
        var installs = new HashMap<ObjectRef, Transition.Comparison>();
        manifests.forEach((ref, manifest) -> {
            var comparison =
                    !ClusterState.isHook(manifest.object()) && compared.test(ref, manifest)
                            ? cluster.compare(ref, manifest)
                            : null;
            if (comparison != null) {
                installs.put(ref, comparison);
            }
        });
        return new Transition.Side(manifests, cluster.stateWithEvents(), installs);
    }

    /** Runs each CronJob once, replaces all Pods if asked to, and returns the state after that. */
    private ClusterState exercise(boolean replacePods) throws InterruptedException {
        boolean trials = cluster.startTrials();
        if ((replacePods && cluster.deletePods()) || trials) {
            settle();
        }
        var state = cluster.stateWithEvents();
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
