package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayDeque;
import java.util.List;

/** Where Pods come to run, and which of them make room for others. */
final class Scheduling {

    private static final String PREDICATES = "[sig-scheduling] SchedulerPredicates [Serial] ";
    private static final String PREEMPTION = "[sig-scheduling] SchedulerPreemption [Serial] ";

    private Scheduling() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(PREDICATES + "validates resource limits", Scheduling::limits),
                Scenario.of(
                        PREDICATES + "validates that NodeSelector is respected if matching",
                        Scheduling::selectorMatches),
                Scenario.of(
                        PREDICATES + "validates that NodeSelector is respected if not matching",
                        Scheduling::selectorMatchesNothing),
                Scenario.of(
                        PREDICATES + "validates that there exists conflict between pods with same",
                        Scheduling::portConflict),
                Scenario.of(PREEMPTION + "validates basic preemption works", Scheduling::preempts),
                Scenario.of(
                        PREEMPTION + "validates lower priority pod preemption by critical pod",
                        Scheduling::critical),
                Scenario.of(
                        PREEMPTION + "validates pod disruption condition is added",
                        Scheduling::condition),
                Scenario.of(
                        PREEMPTION + "PreemptionExecutionPath runs ReplicaSets",
                        Scheduling::replicaSets),
                Scenario.of(
                        "[sig-architecture] Conformance Tests should have at least two untainted",
                        Scheduling::twoNodes));
    }

    /** Offers 5 units of a resource of the test's own on one node while the body runs. */
    private static void withResource(Cluster cluster, Body body) throws InterruptedException {
        String path = "/api/v1/nodes/" + Nodes.open(cluster).first() + "/status";
        String resource = "example.com/" + cluster.namespace();
        cluster.patch(path, offer(resource, "\"5\"")).ok();
        try {
            cluster.await(
                    path,
                    "the node offers the resource",
                    found -> found.at("/status/allocatable").has(resource));
            body.run(resource);
        } finally {
            cluster.patch(path, offer(resource, "null")).ok();
        }
    }

    @FunctionalInterface
    private interface Body {
        void run(String resource) throws InterruptedException;
    }

    private static String offer(String resource, String amount) {
        return "{\"status\": {\"capacity\": {\"%1$s\": %2$s}, \"allocatable\": {\"%1$s\": %2$s}}}"
                .formatted(resource, amount);
    }

    /** A container that takes so many units. */
    private static String taking(String resource, int amount, String more) {
        return """
        {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27',
          resources: {requests: {%s: %d}, limits: {%2$s: %3$d}}}]}
        """
                .formatted(more, resource, amount);
    }

    private static void awaitUnschedulable(Cluster cluster, String pod)
            throws InterruptedException {
        Pods.await(
                cluster,
                pod,
                "fits nowhere",
                found -> Pods.hasCondition(found, "PodScheduled", "False"));
    }

    private static void limits(Cluster cluster) throws InterruptedException {
        withResource(
                cluster,
                resource -> {
                    Pods.create(cluster, "filler", "a", taking(resource, 3, ""));
                    Pods.awaitPhase(cluster, "filler", "Running");
                    Pods.create(cluster, "additional", "a", taking(resource, 3, ""));
                    awaitUnschedulable(cluster, "additional");
                });
    }

    private static void selectorMatches(Cluster cluster) throws InterruptedException {
        String label = cluster.unique("selected");
        String node = Nodes.open(cluster).first();
        Nodes.label(cluster, node, label, "\"42\"");
        try {
            Pods.create(
                    cluster,
                    "selecting",
                    "a",
                    Pods.SPEC.replaceFirst("\\{", "{nodeSelector: {%s: '42'}, ".formatted(label)));
            JsonNode pod = Pods.awaitPhase(cluster, "selecting", "Running");
            Expect.same(node, pod.at("/spec/nodeName").asString(), "the node");
        } finally {
            Nodes.label(cluster, node, label, "null");
        }
    }

    private static void selectorMatchesNothing(Cluster cluster) throws InterruptedException {
        Pods.create(
                cluster,
                "selecting",
                "a",
                Pods.SPEC.replaceFirst("\\{", "{nodeSelector: {conformance: nowhere}, "));
        awaitUnschedulable(cluster, "selecting");
    }

    /** The first Pod's port is taken on all addresses of its node. */
    private static void portConflict(Cluster cluster) throws InterruptedException {
        String spec =
                """
                {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27',
                  ports: [{containerPort: 80, hostPort: 54322, protocol: TCP, hostIP: '%s'}]}]}
                """;
        Pods.create(cluster, "first", "a", spec.formatted("", "0.0.0.0"));
        String node = Pods.awaitPhase(cluster, "first", "Running").at("/spec/nodeName").asString();
        String there = "nodeSelector: {kubernetes.io/hostname: '%s'},".formatted(node);
        Pods.create(cluster, "second", "a", spec.formatted(there, "127.0.0.1"));
        awaitUnschedulable(cluster, "second");
    }

    /** Takes a node's units with a Pod of no priority, and lets another displace it. */
    private static JsonNode displace(Cluster cluster, String preemptor, String finalizers)
            throws InterruptedException {
        var displaced = new ArrayDeque<JsonNode>();
        withResource(
                cluster,
                resource -> {
                    cluster.create(
                            cluster.core("pods"),
                            "{metadata: {name: victim, labels: {app: a}%s}, spec: %s}"
                                    .formatted(finalizers, taking(resource, 4, "")));
                    Pods.create(cluster, "small", "a", taking(resource, 1, preemptor));
                    Pods.awaitRunning(cluster, "a", 2);
                    Pods.create(cluster, "preemptor", "b", taking(resource, 4, preemptor));
                    Pods.awaitPhase(cluster, "preemptor", "Running");
                    Pods.await(cluster, "small", "still runs", Pods::isReady);
                    displaced.add(cluster.get(Pods.path(cluster, "victim")).body());
                });
        return displaced.element();
    }

    private static void withClass(Cluster cluster, Body body) throws InterruptedException {
        String classes = "/apis/scheduling.k8s.io/v1/priorityclasses";
        String name = cluster.unique("high");
        cluster.create(classes, "{metadata: {name: %s}, value: 1000}".formatted(name));
        try {
            body.run("priorityClassName: %s,".formatted(name));
        } finally {
            cluster.delete(classes + "/" + name);
        }
    }

    private static void preempts(Cluster cluster) throws InterruptedException {
        withClass(
                cluster,
                high -> {
                    JsonNode victim = displace(cluster, high, "");
                    Expect.same(404, victim.path("code").asInt(), "the code");
                });
    }

    private static void critical(Cluster cluster) throws InterruptedException {
        JsonNode victim = displace(cluster, "priorityClassName: system-cluster-critical,", "");
        Expect.same(404, victim.path("code").asInt(), "the code");
    }

    /** A finalizer keeps the Pod, so that its last status can be read. */
    private static void condition(Cluster cluster) throws InterruptedException {
        withClass(
                cluster,
                high -> {
                    JsonNode victim =
                            displace(cluster, high, ", finalizers: [example.com/conformance]");
                    cluster.patch(
                                    Pods.path(cluster, "victim"),
                                    "{\"metadata\": {\"finalizers\": null}}")
                            .ok();
                    Expect.that(
                            Pods.hasCondition(victim, "DisruptionTarget", "True"),
                            "the condition DisruptionTarget",
                            victim.path("status"));
                });
    }

    private static void replicaSets(Cluster cluster) throws InterruptedException {
        withClass(
                cluster,
                high ->
                        withResource(
                                cluster,
                                resource -> {
                                    replicaSet(cluster, "low", 5, taking(resource, 1, ""));
                                    Pods.awaitRunning(cluster, "low", 5);
                                    replicaSet(cluster, "high", 3, taking(resource, 1, high));
                                    Pods.awaitRunning(cluster, "high", 3);
                                    cluster.await(
                                            cluster.of("apps/v1", "replicasets") + "/low",
                                            "two Pods of low priority are left",
                                            set -> set.at("/status/readyReplicas").asInt() == 2);
                                }));
    }

    private static void replicaSet(Cluster cluster, String name, int replicas, String podSpec) {
        cluster.create(
                cluster.of("apps/v1", "replicasets"),
                """
                {metadata: {name: %1$s}, spec: {replicas: %2$d, selector: {matchLabels: {app: %1$s}},
                  template: {metadata: {labels: {app: %1$s}}, spec: %3$s}}}
                """
                        .formatted(name, replicas, podSpec));
    }

    private static void twoNodes(Cluster cluster) {
        JsonNode nodes = cluster.get("/api/v1/nodes").ok().path("items");
        long free =
                Json.items(nodes).stream()
                        .filter(node -> node.at("/spec/taints").isEmpty() && Pods.isReady(node))
                        .count();
        Expect.that(free >= 2, "two nodes without taints", free);
    }
}
