package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for Pods that request a RuntimeClass. */
final class RuntimeClassScenarios {

    private static final String CLASSES = "/apis/node.k8s.io/v1/runtimeclasses";

    private RuntimeClassScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "reject a Pod requesting a non-existent RuntimeClass",
                        cluster -> expectRejected(cluster, cluster.unique("none"))),
                ConformanceScenario.of(
                        "reject a Pod requesting a deleted RuntimeClass",
                        RuntimeClassScenarios::deleted),
                ConformanceScenario.of(
                        "schedule a Pod requesting a RuntimeClass without PodOverhead",
                        cluster -> schedules(cluster, "")),
                ConformanceScenario.of(
                        "schedule a Pod requesting a RuntimeClass and initialize its Overhead",
                        cluster ->
                                schedules(
                                        cluster,
                                        ", overhead: {podFixed: {cpu: 10m, memory: 1Mi}}")));
    }

    private static ApiReply createPod(ClusterFixture cluster, String runtimeClass) {
        return cluster.send(
                "POST",
                cluster.core("pods"),
                "application/yaml",
                ClusterFixture.JSON,
                "{metadata: {name: pod}, spec: {runtimeClassName: %s, %s}"
                        .formatted(runtimeClass, PodFixtures.SPEC.substring(1)));
    }

    private static void expectRejected(ClusterFixture cluster, String runtimeClass) {
        String message = createPod(cluster, runtimeClass).rejected(403);
        Expect.that(message.contains(runtimeClass), "the name of the class", message);
    }

    private static void deleted(ClusterFixture cluster) throws InterruptedException {
        String name = cluster.unique("deleted");
        cluster.create(CLASSES, "{metadata: {name: %s}, handler: test}".formatted(name));
        cluster.delete(CLASSES + "/" + name).ok();
        ClusterFixture.await(
                "the class is forgotten",
                () -> cluster.get(CLASSES + "/" + name).code() == 404 && isRejected(cluster, name));
        expectRejected(cluster, name);
    }

    /**
     * Returns whether a Pod with this RuntimeClass is rejected. Uses a dry run, so callers can
     * poll.
     */
    private static boolean isRejected(ClusterFixture cluster, String runtimeClass) {
        return cluster.send(
                                "POST",
                                cluster.core("pods") + "?dryRun=All",
                                "application/yaml",
                                ClusterFixture.JSON,
                                "{metadata: {name: pod}, spec: {runtimeClassName: %s, %s}"
                                        .formatted(runtimeClass, PodFixtures.SPEC.substring(1)))
                        .code()
                == 403;
    }

    /**
     * Checks that a Pod with a RuntimeClass is scheduled and gets the class's overhead. The Pod
     * need not start.
     */
    private static void schedules(ClusterFixture cluster, String overhead)
            throws InterruptedException {
        String name = cluster.unique("runtime");
        cluster.create(
                CLASSES, "{metadata: {name: %s}, handler: test%s}".formatted(name, overhead));
        try {
            ClusterFixture.await(
                    "the class is known", () -> createPod(cluster, name).code() == 201);
            JsonNode pod =
                    PodFixtures.await(
                            cluster,
                            "pod",
                            "is scheduled",
                            found -> PodFixtures.hasCondition(found, "PodScheduled", "True"));
            Expect.same(
                    overhead.isEmpty() ? "" : "10m",
                    pod.at("/spec/overhead/cpu").asString(""),
                    "the overhead");
        } finally {
            cluster.delete(CLASSES + "/" + name);
        }
    }
}
