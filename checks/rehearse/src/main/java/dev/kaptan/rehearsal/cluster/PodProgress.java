package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.PodReferences;
import dev.kaptan.rehearsal.judge.Workload;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides from successive states whether real Pods may still change by themselves. A failure is
 * final only if it happens again after the last progress of any Pod, which it may have needed.
 */
final class PodProgress {

    /** How long a container without probes must run to count as started. */
    static final Duration STABLE = Duration.ofSeconds(3);

    /** Longer than the first backoff of a pull, a mount or a container. */
    static final Duration RETRY = Duration.ofSeconds(12);

    private static final Duration TERMINATION = Duration.ofSeconds(45);

    private final Duration timeout;
    private final Map<List<?>, Instant> firstSeen = new HashMap<>();

    /** The UIDs of the Pods and Jobs that were failing when the cluster last came to rest. */
    private final Set<String> givenUp = new HashSet<>();

    private Instant now;
    private Instant advancedAt;

    PodProgress(Duration timeout, Instant start) {
        this.timeout = timeout;
        now = start;
        advancedAt = start;
    }

    /** Gives failing Pods another chance, because the cluster has changed. */
    void retry(Instant time) {
        givenUp.clear();
        advancedAt = time;
    }

    /**
     * @param pulling tests whether the node is pulling an image for a Pod
     */
    boolean isUnderWay(ClusterState state, Instant time, Predicate<ObjectNode> pulling) {
        now = time;
        var pods =
                state.ofKind("Pod").stream()
                        .filter(each -> each.path("spec").has("nodeName"))
                        .toList();
        pods.forEach(this::noteProgress);
        state.ofKind("Pod").stream()
                .filter(Confinement::isHeld)
                .forEach(each -> advance(ClusterState.uid(each), "held"));
        var active = pods.stream().filter(ClusterState::isActive).toList();
        if (pods.stream().anyMatch(each -> isLeaving(each, state))
                || active.stream().anyMatch(this::isSettling)) {
            return true;
        }
        var waiting = active.stream().filter(each -> !isServing(each) && !isGivenUp(each)).toList();
        var jobs =
                state.workloads().stream()
                        .filter(each ->
                                !each.isReplicated() && !each.isDone() && !isGivenUp(each.object()))
                        .toList();
        if (now.isBefore(advancedAt.plus(timeout))
                && (waiting.stream().anyMatch(each -> maySucceed(each, state))
                        || jobs.stream().anyMatch(each -> mayRetry(each, state)))) {
            return true;
        }
        if (waiting.stream().anyMatch(pulling)) {
            advancedAt = now;
            return true;
        }
        Stream.concat(waiting.stream(), jobs.stream().map(Workload::object))
                .forEach(each -> givenUp.add(ClusterState.uid(each)));
        return false;
    }

    private boolean isGivenUp(JsonNode object) {
        return givenUp.contains(ClusterState.uid(object));
    }

    private Instant seen(Object... key) {
        return firstSeen.computeIfAbsent(List.of(key), any -> now);
    }

    private void advance(Object... key) {
        if (firstSeen.putIfAbsent(List.of(key), now) == null) {
            advancedAt = now;
        }
    }

    /** A further attempt is no progress, whether a container's or a Job's. */
    private void noteProgress(ObjectNode pod) {
        var uid = ClusterState.uid(pod);
        var owner = ClusterState.controllerOf(pod);
        var attempt = Json.text(owner, "kind").equals("Job") ? Json.text(owner, "uid") : uid;
        seen(uid);
        advance(attempt, "scheduled");
        statusesOf(pod)
                .filter(each ->
                        !each.path("state").has("waiting")
                                || each.path("lastState").has("terminated"))
                .forEach(each -> {
                    attemptOf(pod, each);
                    advance(attempt, "started", Json.text(each, "name"));
                });
        if (isServing(pod) || Json.text(pod, "status", "phase").equals("Succeeded")) {
            advance(uid, "succeeded");
        }
    }

    private static Stream<JsonNode> statusesOf(JsonNode pod) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(field -> Json.at(pod, "status", field).valueStream());
    }

    /** A Pod that is meant to end is ready while it does its work. */
    private static boolean isServing(JsonNode pod) {
        return ClusterState.hasCondition(pod, "Ready")
                && Json.text(pod, "spec", "restartPolicy").equals("Always");
    }

    /** A Deployment that is done has replaced a Pod already, and nothing else may wait for it. */
    private boolean isLeaving(ObjectNode pod, ClusterState state) {
        return ClusterState.isTerminating(pod)
                && now.isBefore(seen(ClusterState.uid(pod), "terminating").plus(TERMINATION))
                && !(Json.text(ClusterState.controllerOf(pod), "kind").equals("ReplicaSet")
                        && Json.at(pod, "spec", "volumes").findValues("claimName").isEmpty()
                        && state.workloads().stream().allMatch(Workload::isDone));
    }

    /** A container without probes is ready at once, also if it is about to crash. */
    private boolean isSettling(ObjectNode pod) {
        var probed =
                PodReferences.containers(pod.path("spec")).stream()
                        .filter(each -> each.has("readinessProbe") || each.has("startupProbe"))
                        .map(each -> Json.text(each, "name"))
                        .toList();
        return isServing(pod)
                && statusesOf(pod)
                        .filter(each -> each.path("state").has("running"))
                        .filter(each ->
                                restarts(each) > 0 || !probed.contains(Json.text(each, "name")))
                        .anyMatch(each ->
                                now.isBefore(
                                        attemptOf(pod, each).plus(STABLE).plus(lastRun(each))));
    }

    private static int restarts(JsonNode status) {
        return status.path("restartCount").asInt(0);
    }

    /** Returns when the container's latest run was first seen. */
    private Instant attemptOf(JsonNode pod, JsonNode status) {
        return seen(ClusterState.uid(pod), "attempt", Json.text(status, "name"), restarts(status));
    }

    /** Returns how long the previous run has lasted. One that did not start has no start time. */
    private Duration lastRun(JsonNode status) {
        var last = Json.at(status, "lastState", "terminated");
        if (!last.hasNonNull("startedAt") || !last.hasNonNull("finishedAt")) {
            return Duration.ZERO;
        }
        var length =
                Duration.between(
                        Instant.parse(Json.text(last, "startedAt")),
                        Instant.parse(Json.text(last, "finishedAt")));
        return length.compareTo(timeout) < 0 ? length : Duration.ZERO;
    }

    private boolean maySucceed(ObjectNode pod, ClusterState state) {
        var crashed =
                statusesOf(pod)
                        .filter(each ->
                                !each.path("state").has("running")
                                        && !each.path("ready").asBoolean(false))
                        .filter(each -> each.path("lastState").has("terminated"))
                        .toList();
        if (!crashed.isEmpty()) {
            return crashed.stream()
                    .allMatch(each ->
                            restarts(each) < 2 || attemptOf(pod, each).isBefore(advancedAt));
        }
        boolean stuck =
                statusesOf(pod).anyMatch(PodProgress::cannotStart)
                        || (statusesOf(pod).allMatch(each -> each.path("state").has("waiting"))
                                && !state.warning(pod).isEmpty())
                        || (ClusterState.hasCondition(pod, "ContainersReady")
                                && !ClusterState.hasCondition(pod, "Ready"));
        return !stuck || now.isBefore(advancedAt.plus(RETRY));
    }

    private static boolean cannotStart(JsonNode status) {
        return !Json.text(status, "state", "waiting", "reason")
                .matches("|ContainerCreating|PodInitializing");
    }

    /** Returns whether a Job is between two attempts, and the next one could tell more. */
    private boolean mayRetry(Workload job, ClusterState state) {
        var pods = state.podsOf(job);
        return !job.ref().is("Pod")
                && !ClusterState.hasCondition(job.object(), "Failed")
                && !pods.isEmpty()
                && pods.stream().noneMatch(ClusterState::isActive)
                && (pods.size() < 2
                        || pods.stream()
                                .allMatch(
                                        each -> seen(ClusterState.uid(each)).isBefore(advancedAt)));
    }
}
