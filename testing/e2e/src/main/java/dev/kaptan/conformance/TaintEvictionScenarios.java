package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Conformance tests for NoExecute taint eviction. Each test creates its own Node without a kubelet,
 * so other Pods are unaffected and an evicted Pod stays terminating.
 */
final class TaintEvictionScenarios {

    private static final String PREFIX = "[sig-node] NoExecuteTaintManager ";

    /**
     * Tolerates the test's taint for a limited time, and the taints of a Node without a kubelet
     * indefinitely.
     */
    private static final String TOLERATIONS =
            "tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}, {key:"
                    + " node.kubernetes.io/unreachable, operator: Exists}, {key: evict, operator:"
                    + " Exists, effect: NoExecute, tolerationSeconds: %d}]";

    private TaintEvictionScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(PREFIX + "Single Pod", TaintEvictionScenarios::cancelled),
                ConformanceScenario.of(
                        PREFIX + "Multiple Pods", TaintEvictionScenarios::evictedInOrder));
    }

    @FunctionalInterface
    private interface NodeTestBody {
        void run(String node) throws InterruptedException;
    }

    private static void withNode(ClusterFixture cluster, NodeTestBody test)
            throws InterruptedException {
        String name = cluster.unique("evicting");
        cluster.create(
                "/api/v1/nodes",
                """
                {metadata: {name: %s}, spec: {unschedulable: true, taints: [
                  {key: conformance, effect: NoSchedule}]}}
                """
                        .formatted(name));
        try {
            test.run(name);
        } finally {
            cluster.delete("/api/v1/nodes/" + name);
            cluster.delete(cluster.core("pods") + "?gracePeriodSeconds=0");
        }
    }

    private static void create(ClusterFixture cluster, String node, String name, int seconds) {
        PodFixtures.create(
                cluster,
                name,
                "test",
                "{nodeName: %s, terminationGracePeriodSeconds: 0, %s, containers: [{name: main, image: 'nginx:1.27'}]}"
                        .formatted(node, TOLERATIONS.formatted(seconds)));
    }

    private static void taint(ClusterFixture cluster, String node) throws InterruptedException {
        cluster.update(
                "/api/v1/nodes/" + node,
                object ->
                        object.withObject("/spec")
                                .withArray("taints")
                                .addObject()
                                .put("key", "evict")
                                .put("value", "yes")
                                .put("effect", "NoExecute"));
    }

    private static void untaint(ClusterFixture cluster, String node) throws InterruptedException {
        cluster.update(
                "/api/v1/nodes/" + node,
                object ->
                        object.withObject("/spec")
                                .withArray("taints")
                                .removeIf(taint -> taint.path("key").asString().equals("evict")));
    }

    private static boolean stays(ClusterFixture cluster, String name) {
        ApiReply apiReply = cluster.get(PodFixtures.path(cluster, name));
        return apiReply.code() == 200 && !apiReply.body().path("metadata").has("deletionTimestamp");
    }

    /** Checks that removing the taint before the toleration expires cancels the eviction. */
    private static void cancelled(ClusterFixture cluster) throws InterruptedException {
        int seconds = 20;
        withNode(
                cluster,
                node -> {
                    create(cluster, node, "patient", seconds);
                    create(cluster, node, "hasty", 0);
                    Instant tainted = Instant.now();
                    taint(cluster, node);
                    ClusterFixture.await(
                            "the taint drives Pods away", () -> !stays(cluster, "hasty"));
                    untaint(cluster, node);
                    Duration taken = Duration.between(tainted, Instant.now());
                    Expect.that(taken.toSeconds() < seconds, "a taint that goes in time", taken);
                    TimeUnit.SECONDS.sleep(seconds + 5L);
                    JsonNode pod = cluster.get(PodFixtures.path(cluster, "patient")).body();
                    Expect.that(stays(cluster, "patient"), "a Pod that stays", pod);
                });
    }

    private static void evictedInOrder(ClusterFixture cluster) throws InterruptedException {
        withNode(
                cluster,
                node -> {
                    create(cluster, node, "first", 2);
                    create(cluster, node, "second", 30);
                    Instant tainted = Instant.now();
                    taint(cluster, node);
                    ClusterFixture.await("the first Pod goes", () -> !stays(cluster, "first"));
                    boolean secondStays = stays(cluster, "second");
                    Duration taken = Duration.between(tainted, Instant.now());
                    Expect.that(taken.toSeconds() >= 2, "no eviction before its time", taken);
                    Expect.that(
                            secondStays || taken.toSeconds() >= 30, "the second Pod stays", taken);
                    ClusterFixture.await("the second Pod goes", () -> !stays(cluster, "second"));
                    taken = Duration.between(tainted, Instant.now());
                    Expect.that(taken.toSeconds() >= 30, "no eviction before its time", taken);
                });
    }
}
