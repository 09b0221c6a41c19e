package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayDeque;
import java.util.List;

/** Conformance tests for scheduling predicates and preemption. */
final class SchedulingScenarios {

    private static final String PREDICATES = "[sig-scheduling] SchedulerPredicates [Serial] ";
    private static final String PREEMPTION = "[sig-scheduling] SchedulerPreemption [Serial] ";

    private SchedulingScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREDICATES + "validates resource limits", SchedulingScenarios::limits),
                ConformanceScenario.of(
                        PREDICATES + "validates that NodeSelector is respected if matching",
                        SchedulingScenarios::selectorMatches),
                ConformanceScenario.of(
                        PREDICATES + "validates that NodeSelector is respected if not matching",
                        SchedulingScenarios::selectorMatchesNothing),
                ConformanceScenario.of(
                        PREDICATES + "validates that there exists conflict between pods with same",
                        SchedulingScenarios::portConflict),
                ConformanceScenario.of(
                        PREEMPTION + "validates basic preemption works",
                        SchedulingScenarios::preempts),
                ConformanceScenario.of(
                        PREEMPTION + "validates lower priority pod preemption by critical pod",
                        SchedulingScenarios::critical),
                ConformanceScenario.of(
                        PREEMPTION + "validates pod disruption condition is added",
                        SchedulingScenarios::condition),
                ConformanceScenario.of(
                        PREEMPTION + "PreemptionExecutionPath runs ReplicaSets",
                        SchedulingScenarios::replicaSets),
                ConformanceScenario.of(
                        "[sig-architecture] Conformance Tests should have at least two untainted",
                        SchedulingScenarios::twoNodes));
    }

    /** Advertises 5 units of a test-specific extended resource on one node while the body runs. */
    private static void withResource(ClusterFixture cluster, NamedTestBody body)
            throws InterruptedException {
        String path = "/api/v1/nodes/" + ClusterNodes.schedulable(cluster).first() + "/status";
        String resource = "example.com/" + cluster.namespace();
        cluster.patch(path, capacityPatch(resource, "\"5\"")).ok();
        try {
            cluster.await(
                    path,
                    "the node offers the resource",
                    found -> found.at("/status/allocatable").has(resource));
            body.run(resource);
        } finally {
            cluster.patch(path, capacityPatch(resource, "null")).ok();
        }
    }

    @FunctionalInterface
    private interface NamedTestBody {
        void run(String resource) throws InterruptedException;
    }

    private static String capacityPatch(String resource, String amount) {
        return "{\"status\": {\"capacity\": {\"%1$s\": %2$s}, \"allocatable\": {\"%1$s\": %2$s}}}"
                .formatted(resource, amount);
    }

    /** Returns a Pod spec that requests this amount of the extended resource. */
    private static String requesting(String resource, int amount, String more) {
        return """
        {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27',
          resources: {requests: {%s: %d}, limits: {%2$s: %3$d}}}]}
        """
                .formatted(more, resource, amount);
    }

    private static void awaitUnschedulable(ClusterFixture cluster, String pod)
            throws InterruptedException {
        PodFixtures.await(
                cluster,
                pod,
                "fits nowhere",
                found -> PodFixtures.hasCondition(found, "PodScheduled", "False"));
    }

    private static void limits(ClusterFixture cluster) throws InterruptedException {
        withResource(
                cluster,
                resource -> {
                    PodFixtures.create(cluster, "filler", "a", requesting(resource, 3, ""));
                    PodFixtures.awaitPhase(cluster, "filler", "Running");
                    PodFixtures.create(cluster, "additional", "a", requesting(resource, 3, ""));
                    awaitUnschedulable(cluster, "additional");
                });
    }

    private static void selectorMatches(ClusterFixture cluster) throws InterruptedException {
        String label = cluster.unique("selected");
        String node = ClusterNodes.schedulable(cluster).first();
        ClusterNodes.label(cluster, node, label, "\"42\"");
        try {
            PodFixtures.create(
                    cluster,
                    "selecting",
                    "a",
                    PodFixtures.SPEC.replaceFirst(
                            "\\{", "{nodeSelector: {%s: '42'}, ".formatted(label)));
            JsonNode pod = PodFixtures.awaitPhase(cluster, "selecting", "Running");
            Expect.same(node, pod.at("/spec/nodeName").asString(), "the node");
        } finally {
            ClusterNodes.label(cluster, node, label, "null");
        }
    }

    private static void selectorMatchesNothing(ClusterFixture cluster) throws InterruptedException {
        PodFixtures.create(
                cluster,
                "selecting",
                "a",
                PodFixtures.SPEC.replaceFirst("\\{", "{nodeSelector: {conformance: nowhere}, "));
        awaitUnschedulable(cluster, "selecting");
    }

    /** Checks that a host port on 0.0.0.0 conflicts with the same port on 127.0.0.1. */
    private static void portConflict(ClusterFixture cluster) throws InterruptedException {
        String spec =
                """
                {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27',
                  ports: [{containerPort: 80, hostPort: 54322, protocol: TCP, hostIP: '%s'}]}]}
                """;
        PodFixtures.create(cluster, "first", "a", spec.formatted("", "0.0.0.0"));
        String node =
                PodFixtures.awaitPhase(cluster, "first", "Running").at("/spec/nodeName").asString();
        String there = "nodeSelector: {kubernetes.io/hostname: '%s'},".formatted(node);
        PodFixtures.create(cluster, "second", "a", spec.formatted(there, "127.0.0.1"));
        awaitUnschedulable(cluster, "second");
    }

    /**
     * Fills a node's extended resource and creates a Pod that must preempt a lower-priority one.
     * Returns the preempted Pod, or a 404 Status if it is already gone.
     */
    private static JsonNode preempt(ClusterFixture cluster, String preemptor, String finalizers)
            throws InterruptedException {
        var displaced = new ArrayDeque<JsonNode>();
        withResource(
                cluster,
                resource -> {
                    cluster.create(
                            cluster.core("pods"),
                            "{metadata: {name: victim, labels: {app: a}%s}, spec: %s}"
                                    .formatted(finalizers, requesting(resource, 4, "")));
                    PodFixtures.create(cluster, "small", "a", requesting(resource, 1, preemptor));
                    PodFixtures.awaitRunning(cluster, "a", 2);
                    PodFixtures.create(
                            cluster, "preemptor", "b", requesting(resource, 4, preemptor));
                    PodFixtures.awaitPhase(cluster, "preemptor", "Running");
                    PodFixtures.await(cluster, "small", "still runs", PodFixtures::isReady);
                    displaced.add(cluster.get(PodFixtures.path(cluster, "victim")).body());
                });
        return displaced.element();
    }

    private static void withClass(ClusterFixture cluster, NamedTestBody body)
            throws InterruptedException {
        String classes = "/apis/scheduling.k8s.io/v1/priorityclasses";
        String name = cluster.unique("high");
        cluster.create(classes, "{metadata: {name: %s}, value: 1000}".formatted(name));
        try {
            body.run("priorityClassName: %s,".formatted(name));
        } finally {
            cluster.delete(classes + "/" + name);
        }
    }

    private static void preempts(ClusterFixture cluster) throws InterruptedException {
        withClass(
                cluster,
                high -> {
                    JsonNode victim = preempt(cluster, high, "");
                    Expect.same(404, victim.path("code").asInt(), "the code");
                });
    }

    private static void critical(ClusterFixture cluster) throws InterruptedException {
        JsonNode victim = preempt(cluster, "priorityClassName: system-cluster-critical,", "");
        Expect.same(404, victim.path("code").asInt(), "the code");
    }

    /**
     * Checks that a preempted Pod gets the DisruptionTarget condition. A finalizer keeps the Pod
     * readable.
     */
    private static void condition(ClusterFixture cluster) throws InterruptedException {
        withClass(
                cluster,
                high -> {
                    JsonNode victim =
                            preempt(cluster, high, ", finalizers: [example.com/conformance]");
                    cluster.patch(
                                    PodFixtures.path(cluster, "victim"),
                                    "{\"metadata\": {\"finalizers\": null}}")
                            .ok();
                    Expect.that(
                            PodFixtures.hasCondition(victim, "DisruptionTarget", "True"),
                            "the condition DisruptionTarget",
                            victim.path("status"));
                });
    }

    private static void replicaSets(ClusterFixture cluster) throws InterruptedException {
        withClass(
                cluster,
                high ->
                        withResource(
                                cluster,
                                resource -> {
                                    replicaSet(cluster, "low", 5, requesting(resource, 1, ""));
                                    PodFixtures.awaitRunning(cluster, "low", 5);
                                    replicaSet(cluster, "high", 3, requesting(resource, 1, high));
                                    PodFixtures.awaitRunning(cluster, "high", 3);
                                    cluster.await(
                                            cluster.of("apps/v1", "replicasets") + "/low",
                                            "two Pods of low priority are left",
                                            set -> set.at("/status/readyReplicas").asInt() == 2);
                                }));
    }

    private static void replicaSet(
            ClusterFixture cluster, String name, int replicas, String podSpec) {
        cluster.create(
                cluster.of("apps/v1", "replicasets"),
                """
                {metadata: {name: %1$s}, spec: {replicas: %2$d, selector: {matchLabels: {app: %1$s}},
                  template: {metadata: {labels: {app: %1$s}}, spec: %3$s}}}
                """
                        .formatted(name, replicas, podSpec));
    }

    private static void twoNodes(ClusterFixture cluster) {
        JsonNode nodes = cluster.get("/api/v1/nodes").ok().path("items");
        long free =
                JsonTrees.items(nodes).stream()
                        .filter(node ->
                                node.at("/spec/taints").isEmpty() && PodFixtures.isReady(node))
                        .count();
        Expect.that(free >= 2, "two nodes without taints", free);
    }
}
