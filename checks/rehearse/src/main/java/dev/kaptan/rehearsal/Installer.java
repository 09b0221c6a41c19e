package dev.kaptan.rehearsal;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.cluster.Poller;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.process.ClientProcesses;
import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.cluster.ToolRequests;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.tool.ToolOutput;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.service.MonotonicClock;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Helm or kubectl on a cluster, until it exits or waits for something that never happens. */
final class Installer {

    /** After this silence, the cluster is brought to rest to see what the tool waits for. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(300);

    /** The limit for a tool whose silence nothing in the cluster explains. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * What a run of the tool has done.
     *
     * @param manifests what it was meant to apply
     */
    record Result(Transition.Attempt attempt, Map<ObjectRef, Manifest> manifests) {}

    private final RehearsalCluster cluster;
    private final Tools tools;
    private final KubernetesRelease release;
    private final boolean anyChart;

    /** Tells the discovery caches of clusters apart. */
    private final String cache = UUID.randomUUID().toString();

    /** What the previous version has applied. */
    private List<Manifest> applied = List.of();

    /**
     * @param anyChart whether the user's options are meant for Helm
     */
    Installer(RehearsalCluster cluster, Tools tools, KubernetesRelease release, boolean anyChart) {
        this.cluster = cluster;
        this.tools = tools;
        this.release = release;
        this.anyChart = anyChart;
    }

    /**
     * Installs a version, or upgrades to it.
     *
     * @throws UserException if a chart does not render, or the tool fails for a reason of its own
     */
    Result apply(Version version) throws IOException, InterruptedException {
        var result =
                switch (version) {
                    case Version.Chart chart -> upgrade(chart);
                    case Version.Plain plain -> kubectl(plain, List.of("apply", "--recursive"));
                    case Version.Synced synced ->
                            new Syncer(this, cluster, tools).sync(synced, applied);
                    case Version.Uninstalled gone ->
                            run(
                                    gone,
                                    List.of(
                                            tools.settings().helm(),
                                            "uninstall",
                                            tools.settings().release()));
                };
        var postponed = new HashSet<ObjectRef>();
        if (!result.attempt.succeeded()) {
            cluster.index(applied)
                    .forEach((ref, old) -> {
                        if (!result.manifests.containsKey(ref) && prunes(version, old)) {
                            postponed.add(ref);
                        }
                    });
        }
        applied = List.copyOf(result.manifests.values());
        return new Result(
                new Transition.Attempt(
                        result.attempt.succeeded(), result.attempt.rejections(), postponed),
                result.manifests);
    }

    private static boolean prunes(Version version, Manifest old) {
        return version instanceof Version.Synced synced
                ? synced.policy().prunes(old.object())
                : version instanceof Version.Chart
                        && !old.source().equals(Transition.CRD_FOLDER)
                        && !ClusterState.isHook(old.object())
                        && !Json.text(
                                        old.object(),
                                        "metadata",
                                        "annotations",
                                        "helm.sh/resource-policy")
                                .equals("keep");
    }

    private Result upgrade(Version.Chart chart) throws IOException, InterruptedException {
        var crds =
                chart.crds().stream()
                        .filter(each ->
                                chart.crdPolicy() == Version.CrdPolicy.REPLACE
                                        || (chart.crdPolicy() == Version.CrdPolicy.CREATE
                                                && cluster.live(each) == null))
                        .toList();
        if (!applied.isEmpty() && !crds.isEmpty()) {
            var result =
                    kubectl(
                            new Version.Plain(
                                    chart.label(),
                                    tools.write(crds.stream().map(Manifest::object).toList()),
                                    crds),
                            List.of("apply", "--server-side", "--force-conflicts"));
            if (!result.attempt.succeeded()) {
                return new Result(result.attempt, cluster.index(applied));
            }
        }
        while (true) {
            var result = run(chart, tools.upgradeCommand(chart));
            if (result.attempt.succeeded()
                    || !cluster.assumeKinds(List.copyOf(result.manifests.values()))) {
                return result;
            }
        }
    }

    /**
     * Runs kubectl on manifests. The user's options go to {@code apply}, unless they are Helm's.
     */
    Result kubectl(Version.Plain plain, List<String> arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(tools.settings().kubectl()));
        command.addAll(arguments);
        command.addAll(List.of("--filename", plain.path().toString()));
        if (!anyChart && arguments.contains("apply")) {
            command.addAll(tools.settings().options());
        }
        cluster.assumeKinds(plain.manifests());
        var result = run(plain, command);
        // kubectl does not wait for the CRDs and namespaces that it creates, so people apply twice.
        return arguments.contains("apply")
                        && result.attempt.rejections().stream()
                                .anyMatch(each ->
                                        each.message()
                                                .matches(
                                                        "no matches for kind.*|namespaces .* not"
                                                                + " found"))
                ? run(plain, command)
                : result;
    }

    /** Returns to a revision of Helm's release, which was installed from a chart. */
    Result rollBack(Version.Chart chart, String revision) throws IOException, InterruptedException {
        return run(chart, tools.rollbackCommand(revision));
    }

    private Result run(Version version, List<String> command)
            throws IOException, InterruptedException {
        var requests =
                cluster.newToolRequests(
                        tools.settings().release(),
                        version instanceof Version.Plain plain
                                ? plain.manifests()
                                : version instanceof Version.Chart ? null : List.of());
        ToolOutput output;
        try (var tool =
                tools.start(
                        command,
                        cluster.handler(
                                version instanceof Version.Plain ? "kubectl" : "helm", requests),
                        cache)) {
            output = await(tool, requests, command.getFirst());
        }
        var manifests = requests.manifests();
        var rejections = new ArrayList<Transition.Rejection>();
        boolean failed = output != null && !output.succeeded();
        if (output != null && failed) {
            rejections.addAll(requests.rejections());
            rejections.addAll(output.rejections());
        }
        if (version instanceof Version.Chart chart) {
            var refusal = new ObjectRef("helm.sh", "Release", "", tools.settings().release());
            if (output != null
                    && failed
                    && ToolOutput.wantedKinds(output.error()).stream()
                            .anyMatch(each -> cluster.assume(each, refusal))) {
                return run(version, command);
            }
            manifests =
                    Stream.concat(
                                    chart.crds().stream(),
                                    (manifests != null
                                                    ? manifests
                                                    : rendered(chart, output, rejections))
                                            .stream())
                            .toList();
        }
        var index = cluster.index(Objects.requireNonNull(manifests));
        if (output != null
                && failed
                && rejections.isEmpty()
                && !hasUnfinishedHook(cluster.state())) {
            rejections.add(unexplained(version, output));
        }
        return new Result(
                new Transition.Attempt(
                        output != null && !failed,
                        rejections.stream().map(each -> placed(each, index)).toList()),
                index);
    }

    /** Returns the manifests of a chart whose release Helm has not stored. */
    private List<Manifest> rendered(
            Version.Chart chart, @Nullable ToolOutput output, List<Transition.Rejection> rejections)
            throws IOException, InterruptedException {
        try {
            return tools.render(chart, release.gitVersion());
        } catch (IllegalArgumentException failed) {
            if (output != null
                    && rejections.isEmpty()
                    && (applied.isEmpty() || !output.refusesValues())) {
                throw new UserException(
                        "%s does not render: %s".formatted(chart.label(), output.error()), failed);
            }
            return applied;
        }
    }

    /** A chart may refuse an upgrade itself. Any other failure is no verdict on the version. */
    private Transition.Rejection unexplained(Version version, ToolOutput output) {
        var error = output.error();
        if (version instanceof Version.Chart
                && (output.text().contains("UPGRADE FAILED")
                        || error.matches(".*(execution error|unable to build|too large|hook).*"))) {
            return new Transition.Rejection(
                    new ObjectRef("helm.sh", "Release", "", tools.settings().release()),
                    error,
                    List.of());
        }
        throw new UserException("%s cannot be applied: %s".formatted(version.label(), error));
    }

    /** The tools' messages may lack the group or the namespace. */
    private static Transition.Rejection placed(
            Transition.Rejection rejection, Map<ObjectRef, Manifest> manifests) {
        var named = rejection.object();
        var ref =
                manifests.containsKey(named)
                        ? named
                        : manifests.keySet().stream()
                                .filter(each ->
                                        each.kind().equals(named.kind())
                                                && each.name().equals(named.name())
                                                && (named.namespace().isEmpty()
                                                        || each.namespace()
                                                                .equals(named.namespace())))
                                .findFirst()
                                .orElse(named);
        return new Transition.Rejection(ref, rejection.message(), rejection.causes());
    }

    /** Returns null if the tool waits for a hook or a rollout that never ends. */
    private @Nullable ToolOutput await(
            ClientProcesses.Client tool, ToolRequests requests, String program)
            throws InterruptedException {
        var poller = new Poller(new MonotonicClock());
        var earlier =
                cluster.state().workloads().stream()
                        .filter(each -> !each.isDone())
                        .map(each -> ClusterState.uid(each.object()))
                        .collect(Collectors.toSet());
        var activeAt = poller.instant();
        var toolActiveAt = activeAt;
        long seen = 0;
        long examined = 0;
        while (true) {
            var code = tool.exitCode();
            if (code != null) {
                return new ToolOutput(code, tool.output());
            }
            poller.await();
            long writes = requests.writes();
            boolean working = tool.isBusy() || writes != seen;
            seen = writes;
            if (working) {
                toolActiveAt = poller.instant();
            } else if (poller.instant().isAfter(toolActiveAt.plus(TIMEOUT))) {
                throw new UserException(
                        "%s has done nothing for %s; leave out options such as --wait"
                                .formatted(program, GoDuration.format(TIMEOUT)));
            }
            if (cluster.isBusy() || working) {
                activeAt = poller.instant();
            } else if (writes != examined
                    && poller.instant().isAfter(activeAt.plus(QUIET_PERIOD))) {
                cluster.index(Objects.requireNonNullElse(requests.manifests(), List.of()));
                cluster.settle();
                examined = writes;
                toolActiveAt = poller.instant();
                if (requests.writes() == writes
                        && tool.exitCode() == null
                        && isBlocked(cluster.state(), earlier)) {
                    return null;
                }
            }
        }
    }

    /**
     * @param earlier the UIDs of what was unfinished before the tool started
     */
    private boolean isBlocked(ClusterState state, Set<String> earlier) {
        return state.workloads().stream()
                .filter(each ->
                        !each.isDone() && !earlier.contains(ClusterState.uid(each.object())))
                .anyMatch(each ->
                        ClusterState.isHook(each.object())
                                ? !each.isReplicated()
                                : tools.settings().waits());
    }

    private static boolean hasUnfinishedHook(ClusterState state) {
        return state.workloads().stream()
                .anyMatch(each -> ClusterState.isHook(each.object()) && !each.isDone());
    }
}
