package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** DaemonSets, whose Pods have to run on every node that they select. */
final class Daemons {

    private static final String PREFIX = "[sig-apps] Daemon set [Serial] should ";

    private Daemons() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(PREFIX + "run and stop simple daemon", Daemons::simple),
                Scenario.of(PREFIX + "run and stop complex daemon", Daemons::selects),
                Scenario.of(PREFIX + "retry creating failed daemon pods", Daemons::retries),
                Scenario.of(PREFIX + "update pod when spec was updated", Daemons::updates),
                Scenario.of(PREFIX + "rollback without unnecessary restarts", Daemons::rollsBack));
    }

    private static String make(Cluster cluster, String podSpec) {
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

    /** Waits until one Pod runs on each of these nodes, and none elsewhere. */
    private static void awaitOn(Cluster cluster, Set<String> nodes) throws InterruptedException {
        var pods = Pods.awaitRunning(cluster, "daemon", nodes.size());
        Expect.same(
                nodes,
                new HashSet<>(
                        pods.stream().map(pod -> pod.at("/spec/nodeName").asString()).toList()),
                "the nodes of the Pods");
    }

    private static void simple(Cluster cluster) throws InterruptedException {
        make(cluster, Pods.SPEC);
        awaitOn(cluster, Nodes.open(cluster));
        JsonNode first = Pods.living(cluster, "daemon").getFirst();
        cluster.delete(Pods.path(cluster, Pods.name(first))).ok();
        Pods.awaitGone(cluster, Pods.name(first));
        awaitOn(cluster, Nodes.open(cluster));
    }

    private static void selects(Cluster cluster) throws InterruptedException {
        String label = cluster.unique("color");
        String daemon =
                make(
                        cluster,
                        Pods.SPEC.replaceFirst(
                                "\\{", "{nodeSelector: {%s: blue},".formatted(label)));
        String node = Nodes.open(cluster).first();
        cluster.await(
                daemon,
                "the controller has seen it",
                found -> found.at("/status/observedGeneration").asInt() == 1);
        Expect.same(0, Pods.living(cluster, "daemon").size(), "the number of Pods");
        try {
            Nodes.label(cluster, node, label, "\"blue\"");
            awaitOn(cluster, Set.of(node));
            Nodes.label(cluster, node, label, "\"green\"");
            Cluster.await("no Pod is left", () -> Pods.living(cluster, "daemon").isEmpty());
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
            Nodes.label(cluster, node, label, "null");
        }
    }

    private static void retries(Cluster cluster) throws InterruptedException {
        make(cluster, Pods.SPEC);
        awaitOn(cluster, Nodes.open(cluster));
        JsonNode first = Pods.living(cluster, "daemon").getFirst();
        cluster.patch(
                        Pods.path(cluster, Pods.name(first)) + "/status",
                        "{\"status\": {\"phase\": \"Failed\"}}")
                .ok();
        Pods.awaitGone(cluster, Pods.name(first));
        awaitOn(cluster, Nodes.open(cluster));
    }

    private static boolean haveImage(List<JsonNode> pods, String image) {
        return pods.stream()
                .allMatch(pod -> pod.at("/spec/containers/0/image").asString().equals(image));
    }

    private static void updates(Cluster cluster) throws InterruptedException {
        String daemon = make(cluster, Pods.SPEC);
        awaitOn(cluster, Nodes.open(cluster));
        Pods.image(cluster, daemon, "nginx:1.28");
        Cluster.await(
                "all Pods have the new image",
                () -> haveImage(Pods.living(cluster, "daemon"), "nginx:1.28"));
        awaitOn(cluster, Nodes.open(cluster));
        cluster.await(
                daemon,
                "the update is complete",
                found ->
                        found.at("/status/updatedNumberScheduled").asInt()
                                == found.at("/status/desiredNumberScheduled").asInt());
    }

    /** Pods that the failed update has not reached stay as they are. */
    private static void rollsBack(Cluster cluster) throws InterruptedException {
        String daemon = make(cluster, Pods.SPEC);
        awaitOn(cluster, Nodes.open(cluster));
        var before = new HashSet<>(Pods.living(cluster, "daemon").stream().map(Pods::uid).toList());
        Pods.image(cluster, daemon, "example.invalid/none:1");
        Cluster.await(
                "a Pod of the update",
                () ->
                        Pods.living(cluster, "daemon").stream()
                                .anyMatch(
                                        pod -> haveImage(List.of(pod), "example.invalid/none:1")));
        var untouched =
                Pods.living(cluster, "daemon").stream()
                        .map(Pods::uid)
                        .filter(before::contains)
                        .toList();
        Expect.same(before.size() - 1, untouched.size(), "the number of Pods left as they were");
        Pods.image(cluster, daemon, "nginx:1.27");
        Cluster.await(
                "all Pods have the first image",
                () -> haveImage(Pods.living(cluster, "daemon"), "nginx:1.27"));
        awaitOn(cluster, Nodes.open(cluster));
        var after = Pods.living(cluster, "daemon").stream().map(Pods::uid).toList();
        Expect.that(after.containsAll(untouched), "the Pods " + untouched, after);
    }
}
