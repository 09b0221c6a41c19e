package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Conformance tests for DaemonSets, whose Pods must run on every selected node. */
final class DaemonSetScenarios {

    private static final String PREFIX = "[sig-apps] Daemon set [Serial] should ";

    private DaemonSetScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "run and stop simple daemon", DaemonSetScenarios::simple),
                ConformanceScenario.of(
                        PREFIX + "run and stop complex daemon", DaemonSetScenarios::selects),
                ConformanceScenario.of(
                        PREFIX + "retry creating failed daemon pods", DaemonSetScenarios::retries),
                ConformanceScenario.of(
                        PREFIX + "update pod when spec was updated", DaemonSetScenarios::updates),
                ConformanceScenario.of(
                        PREFIX + "rollback without unnecessary restarts",
                        DaemonSetScenarios::rollsBack));
    }

    private static String createDaemonSet(ClusterFixture cluster, String podSpec) {
        String path = cluster.of("apps/v1", "daemonsets");
        cluster.create(
                path,
                """
                {metadata: {name: daemon}, spec: {selector: {matchLabels: {app: daemon}},
                  template: {metadata: {labels: {app: daemon}}, spec: %s}}}
                """
                        .formatted(podSpec));
        return path + "/daemon";
    }

    /** Waits until one Pod runs on each of these nodes and none elsewhere. */
    private static void awaitOn(ClusterFixture cluster, Set<String> nodes)
            throws InterruptedException {
        var pods = PodFixtures.awaitRunning(cluster, "daemon", nodes.size());
        Expect.same(
                nodes,
                new HashSet<>(
                        pods.stream().map(pod -> pod.at("/spec/nodeName").asString()).toList()),
                "the nodes of the Pods");
    }

    private static void simple(ClusterFixture cluster) throws InterruptedException {
        createDaemonSet(cluster, PodFixtures.SPEC);
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
        JsonNode first = PodFixtures.notTerminating(cluster, "daemon").getFirst();
        cluster.delete(PodFixtures.path(cluster, PodFixtures.name(first))).ok();
        PodFixtures.awaitDeleted(cluster, PodFixtures.name(first));
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
    }

    private static void selects(ClusterFixture cluster) throws InterruptedException {
        String label = cluster.unique("color");
        String daemon =
                createDaemonSet(
                        cluster,
                        PodFixtures.SPEC.replaceFirst(
                                "\\{", "{nodeSelector: {%s: blue},".formatted(label)));
        String node = ClusterNodes.schedulable(cluster).first();
        cluster.await(
                daemon,
                "the controller has seen it",
                found -> found.at("/status/observedGeneration").asInt() == 1);
        Expect.same(0, PodFixtures.notTerminating(cluster, "daemon").size(), "the number of Pods");
        try {
            ClusterNodes.label(cluster, node, label, "\"blue\"");
            awaitOn(cluster, Set.of(node));
            ClusterNodes.label(cluster, node, label, "\"green\"");
            ClusterFixture.await(
                    "no Pod is left",
                    () -> PodFixtures.notTerminating(cluster, "daemon").isEmpty());
            cluster.patch(
                            daemon,
                            """
                            {"spec": {"updateStrategy": {"type": "RollingUpdate"},
                              "template": {"spec": {"nodeSelector": {"%s": "green"}}}}}
                            """
                                    .formatted(label))
                    .ok();
            awaitOn(cluster, Set.of(node));
        } finally {
            ClusterNodes.label(cluster, node, label, "null");
        }
    }

    private static void retries(ClusterFixture cluster) throws InterruptedException {
        createDaemonSet(cluster, PodFixtures.SPEC);
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
        JsonNode first = PodFixtures.notTerminating(cluster, "daemon").getFirst();
        cluster.patch(
                        PodFixtures.path(cluster, PodFixtures.name(first)) + "/status",
                        "{\"status\": {\"phase\": \"Failed\"}}")
                .ok();
        PodFixtures.awaitDeleted(cluster, PodFixtures.name(first));
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
    }

    private static boolean haveImage(List<JsonNode> pods, String image) {
        return pods.stream()
                .allMatch(pod -> pod.at("/spec/containers/0/image").asString().equals(image));
    }

    private static void updates(ClusterFixture cluster) throws InterruptedException {
        String daemon = createDaemonSet(cluster, PodFixtures.SPEC);
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
        PodFixtures.setImage(cluster, daemon, "nginx:1.28");
        ClusterFixture.await(
                "all Pods have the new image",
                () -> haveImage(PodFixtures.notTerminating(cluster, "daemon"), "nginx:1.28"));
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
        cluster.await(
                daemon,
                "the update is complete",
                found ->
                        found.at("/status/updatedNumberScheduled").asInt()
                                == found.at("/status/desiredNumberScheduled").asInt());
    }

    /**
     * Checks that rolling back a failed update does not restart the Pods that were never updated.
     */
    private static void rollsBack(ClusterFixture cluster) throws InterruptedException {
        String daemon = createDaemonSet(cluster, PodFixtures.SPEC);
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
        var before =
                new HashSet<>(
                        PodFixtures.notTerminating(cluster, "daemon").stream()
                                .map(PodFixtures::uid)
                                .toList());
        PodFixtures.setImage(cluster, daemon, "example.invalid/none:1");
        ClusterFixture.await(
                "a Pod of the update",
                () ->
                        PodFixtures.notTerminating(cluster, "daemon").stream()
                                .anyMatch(
                                        pod -> haveImage(List.of(pod), "example.invalid/none:1")));
        var untouched =
                PodFixtures.notTerminating(cluster, "daemon").stream()
                        .map(PodFixtures::uid)
                        .filter(before::contains)
                        .toList();
        Expect.same(before.size() - 1, untouched.size(), "the number of Pods left as they were");
        PodFixtures.setImage(cluster, daemon, "nginx:1.27");
        ClusterFixture.await(
                "all Pods have the first image",
                () -> haveImage(PodFixtures.notTerminating(cluster, "daemon"), "nginx:1.27"));
        awaitOn(cluster, ClusterNodes.schedulable(cluster));
        var after =
                PodFixtures.notTerminating(cluster, "daemon").stream()
                        .map(PodFixtures::uid)
                        .toList();
        Expect.that(after.containsAll(untouched), "the Pods " + untouched, after);
    }
}
