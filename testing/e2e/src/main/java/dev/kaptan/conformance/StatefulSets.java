package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** StatefulSets, whose Pods come and go in order. */
final class StatefulSets {

    /** A Pod is ready only after the test has said so: its readiness gate is a condition. */
    private static final String GATED =
            "{terminationGracePeriodSeconds: 0, readinessGates: [{conditionType: example.com/go}],"
                    + " containers: [{name: main, image: 'nginx:1.27'}]}";

    private StatefulSets() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of("[StatefulSetBasic] should have a working scale", StatefulSets::scale),
                Scenario.of("[StatefulSetBasic] Scaling should happen in", StatefulSets::ordered),
                Scenario.of("[StatefulSetBasic] Burst scaling", StatefulSets::burst),
                Scenario.of("[StatefulSetBasic] Should recreate evicted", StatefulSets::recreates),
                Scenario.of("[StatefulSetBasic] should perform rolling", StatefulSets::updates),
                Scenario.of("[StatefulSetBasic] should perform canary", StatefulSets::canary));
    }

    private static String make(Cluster cluster, int replicas, String more, String podSpec) {
        cluster.create(
                cluster.core("services"),
                "{metadata: {name: test}, spec: {clusterIP: None, selector: {app: web}, ports:"
                        + " [{port: 80}]}}");
        String path = cluster.of("apps/v1", "statefulsets");
        cluster.create(
                path,
                """
                {metadata: {name: web}, spec: {replicas: %d, serviceName: test, %s
                  selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}}, spec: %s}}}
                """
                        .formatted(replicas, more, podSpec));
        return path + "/web";
    }

    private static void scaleTo(Cluster cluster, String set, int replicas) {
        cluster.patch(set + "/scale", "{\"spec\": {\"replicas\": %d}}".formatted(replicas)).ok();
    }

    private static void allow(Cluster cluster, String pod, boolean ready) {
        cluster.merge(
                Pods.path(cluster, pod) + "/status",
                """
                {"status": {"conditions": [{"type": "example.com/go", "status": "%s"}]}}
                """
                        .formatted(ready ? "True" : "False"));
    }

    private static List<String> names(Cluster cluster) {
        return Pods.living(cluster, "web").stream().map(Pods::name).sorted().toList();
    }

    private static List<String> firsts(int count) {
        return IntStream.range(0, count).mapToObj(i -> "web-" + i).toList();
    }

    private static void scale(Cluster cluster) throws InterruptedException {
        String set = make(cluster, 1, "", Pods.SPEC);
        Pods.awaitRunning(cluster, "web", 1);
        cluster.update(
                set + "/scale",
                scale -> {
                    Expect.same(1, scale.at("/spec/replicas").asInt(), "the replicas");
                    scale.withObject("/spec").put("replicas", 2);
                });
        Expect.same(2, cluster.get(set).ok().at("/spec/replicas").asInt(), "the replicas");
        scaleTo(cluster, set, 4);
        Expect.same(4, cluster.get(set).ok().at("/spec/replicas").asInt(), "the replicas");
    }

    private static void ordered(Cluster cluster) throws InterruptedException {
        String set = make(cluster, 3, "", GATED);
        Pods.awaitPhase(cluster, "web-0", "Running");
        Thread.sleep(1000);
        Expect.same(firsts(1), names(cluster), "the Pods while the first is unhealthy");
        for (int i = 0; i < 3; i++) {
            Pods.awaitPhase(cluster, "web-" + i, "Running");
            Expect.same(firsts(i + 1), names(cluster), "the Pods");
            allow(cluster, "web-" + i, true);
        }
        Pods.awaitRunning(cluster, "web", 3);
        firsts(3).forEach(pod -> allow(cluster, pod, false));
        cluster.await(
                set, "no Pod is healthy", found -> found.at("/status/readyReplicas").asInt() == 0);
        String pods = cluster.core("pods");
        String revision = cluster.get(pods).ok().at("/metadata/resourceVersion").asString();
        scaleTo(cluster, set, 0);
        Thread.sleep(1000);
        Expect.same(firsts(3), names(cluster), "the Pods while the first is unhealthy");
        firsts(3).forEach(pod -> allow(cluster, pod, true));
        for (String pod : firsts(3)) {
            Pods.awaitGone(cluster, pod);
        }
        Expect.same(List.of(), names(cluster), "the Pods");
        var ended =
                cluster
                        .get(pods + "?watch=true&timeoutSeconds=1&resourceVersion=" + revision)
                        .events()
                        .stream()
                        .filter(event -> event.path("type").asString().equals("DELETED"))
                        .map(event -> Pods.name(event.path("object")))
                        .toList();
        Expect.same(firsts(3).reversed(), ended, "the Pods in the order of their ends");
    }

    private static void burst(Cluster cluster) throws InterruptedException {
        String set = make(cluster, 3, "podManagementPolicy: Parallel,", GATED);
        Cluster.await("all Pods at once", () -> names(cluster).equals(firsts(3)));
        scaleTo(cluster, set, 5);
        Cluster.await("all Pods at once", () -> names(cluster).equals(firsts(5)));
        scaleTo(cluster, set, 0);
        Cluster.await("none is left", () -> names(cluster).isEmpty());
    }

    private static void recreates(Cluster cluster) throws InterruptedException {
        make(cluster, 1, "", Pods.SPEC);
        JsonNode first = Pods.awaitRunning(cluster, "web", 1).getFirst();
        cluster.patch(
                        Pods.path(cluster, "web-0") + "/status",
                        "{\"status\": {\"phase\": \"Failed\", \"reason\": \"Evicted\"}}")
                .ok();
        Pods.await(cluster, "web-0", "is new", pod -> !Pods.uid(pod).equals(Pods.uid(first)));
        Pods.awaitRunning(cluster, "web", 1);
    }

    private static void awaitImages(Cluster cluster, String... images) throws InterruptedException {
        Cluster.await(
                "running Pods with the images " + List.of(images),
                () -> {
                    var pods = Pods.living(cluster, "web");
                    return pods.size() == images.length
                            && pods.stream().allMatch(Pods::isReady)
                            && pods.stream()
                                    .sorted(Comparator.comparing(Pods::name))
                                    .map(pod -> pod.at("/spec/containers/0/image").asString())
                                    .toList()
                                    .equals(List.of(images));
                });
    }

    private static void updates(Cluster cluster) throws InterruptedException {
        String set = make(cluster, 3, "", Pods.SPEC);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        String first = settled(cluster, set);
        Pods.image(cluster, set, "nginx:1.28");
        awaitImages(cluster, "nginx:1.28", "nginx:1.28", "nginx:1.28");
        Expect.that(!settled(cluster, set).equals(first), "another revision", first);
        Pods.image(cluster, set, "nginx:1.27");
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        Expect.same(first, settled(cluster, set), "the revision after going back");
    }

    /** The revision of all Pods. */
    private static String settled(Cluster cluster, String set) throws InterruptedException {
        return cluster.await(
                        set,
                        "one revision",
                        found ->
                                found.at("/status/observedGeneration")
                                                .equals(found.at("/metadata/generation"))
                                        && found.at("/status/currentRevision")
                                                .equals(found.at("/status/updateRevision")))
                .at("/status/updateRevision")
                .asString();
    }

    private static void partition(Cluster cluster, String set, int first) {
        cluster.patch(
                        set,
                        """
                        {"spec": {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": %d}}}}
                        """
                                .formatted(first))
                .ok();
    }

    private static void canary(Cluster cluster) throws InterruptedException {
        String set = make(cluster, 3, "", Pods.SPEC);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        partition(cluster, set, 3);
        Pods.image(cluster, set, "nginx:1.28");
        Thread.sleep(1000);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        partition(cluster, set, 2);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.28");
        for (String pod : List.of("web-0", "web-2")) {
            String old = Pods.uid(cluster.get(Pods.path(cluster, pod)).ok());
            cluster.delete(Pods.path(cluster, pod)).ok();
            Pods.await(cluster, pod, "is new", found -> !Pods.uid(found).equals(old));
        }
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.28");
        partition(cluster, set, 0);
        awaitImages(cluster, "nginx:1.28", "nginx:1.28", "nginx:1.28");
    }
}
