package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Conformance tests for StatefulSets and the order of their Pods. */
final class StatefulSetScenarios {

    /** A Pod spec with a readiness gate, so that the test controls when the Pod is ready. */
    private static final String GATED =
            "{terminationGracePeriodSeconds: 0, readinessGates: [{conditionType: example.com/go}],"
                    + " containers: [{name: main, image: 'nginx:1.27'}]}";

    private StatefulSetScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "[StatefulSetBasic] should have a working scale",
                        StatefulSetScenarios::scale),
                ConformanceScenario.of(
                        "[StatefulSetBasic] Scaling should happen in",
                        StatefulSetScenarios::ordered),
                ConformanceScenario.of(
                        "[StatefulSetBasic] Burst scaling", StatefulSetScenarios::burst),
                ConformanceScenario.of(
                        "[StatefulSetBasic] Should recreate evicted",
                        StatefulSetScenarios::recreates),
                ConformanceScenario.of(
                        "[StatefulSetBasic] should perform rolling", StatefulSetScenarios::updates),
                ConformanceScenario.of(
                        "[StatefulSetBasic] should perform canary", StatefulSetScenarios::canary));
    }

    private static String createStatefulSet(
            ClusterFixture cluster, int replicas, String more, String podSpec) {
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

    private static void scaleTo(ClusterFixture cluster, String set, int replicas) {
        cluster.patch(set + "/scale", "{\"spec\": {\"replicas\": %d}}".formatted(replicas)).ok();
    }

    private static void setReadinessGate(ClusterFixture cluster, String pod, boolean ready) {
        cluster.merge(
                PodFixtures.path(cluster, pod) + "/status",
                """
                {"status": {"conditions": [{"type": "example.com/go", "status": "%s"}]}}
                """
                        .formatted(ready ? "True" : "False"));
    }

    private static List<String> names(ClusterFixture cluster) {
        return PodFixtures.notTerminating(cluster, "web").stream()
                .map(PodFixtures::name)
                .sorted()
                .toList();
    }

    private static List<String> podNames(int count) {
        return IntStream.range(0, count).mapToObj(i -> "web-" + i).toList();
    }

    private static void scale(ClusterFixture cluster) throws InterruptedException {
        String set = createStatefulSet(cluster, 1, "", PodFixtures.SPEC);
        PodFixtures.awaitRunning(cluster, "web", 1);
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

    private static void ordered(ClusterFixture cluster) throws InterruptedException {
        String set = createStatefulSet(cluster, 3, "", GATED);
        PodFixtures.awaitPhase(cluster, "web-0", "Running");
        Thread.sleep(1000);
        Expect.same(podNames(1), names(cluster), "the Pods while the first is unhealthy");
        for (int i = 0; i < 3; i++) {
            PodFixtures.awaitPhase(cluster, "web-" + i, "Running");
            Expect.same(podNames(i + 1), names(cluster), "the Pods");
            setReadinessGate(cluster, "web-" + i, true);
        }
        PodFixtures.awaitRunning(cluster, "web", 3);
        podNames(3).forEach(pod -> setReadinessGate(cluster, pod, false));
        cluster.await(
                set, "no Pod is healthy", found -> found.at("/status/readyReplicas").asInt() == 0);
        String pods = cluster.core("pods");
        String revision = cluster.get(pods).ok().at("/metadata/resourceVersion").asString();
        scaleTo(cluster, set, 0);
        Thread.sleep(1000);
        Expect.same(podNames(3), names(cluster), "the Pods while the first is unhealthy");
        // The last Pod is deleted as soon as no Pod before it is unhealthy.
        podNames(2).forEach(pod -> setReadinessGate(cluster, pod, true));
        for (String pod : podNames(3)) {
            PodFixtures.awaitDeleted(cluster, pod);
        }
        Expect.same(List.of(), names(cluster), "the Pods");
        var ended =
                cluster
                        .get(pods + "?watch=true&timeoutSeconds=1&resourceVersion=" + revision)
                        .events()
                        .stream()
                        .filter(event -> event.path("type").asString().equals("DELETED"))
                        .map(event -> PodFixtures.name(event.path("object")))
                        .toList();
        Expect.same(podNames(3).reversed(), ended, "the Pods in the order of their ends");
    }

    private static void burst(ClusterFixture cluster) throws InterruptedException {
        String set = createStatefulSet(cluster, 3, "podManagementPolicy: Parallel,", GATED);
        ClusterFixture.await("all Pods at once", () -> names(cluster).equals(podNames(3)));
        scaleTo(cluster, set, 5);
        ClusterFixture.await("all Pods at once", () -> names(cluster).equals(podNames(5)));
        scaleTo(cluster, set, 0);
        ClusterFixture.await("none is left", () -> names(cluster).isEmpty());
    }

    private static void recreates(ClusterFixture cluster) throws InterruptedException {
        createStatefulSet(cluster, 1, "", PodFixtures.SPEC);
        JsonNode first = PodFixtures.awaitRunning(cluster, "web", 1).getFirst();
        cluster.patch(
                        PodFixtures.path(cluster, "web-0") + "/status",
                        "{\"status\": {\"phase\": \"Failed\", \"reason\": \"Evicted\"}}")
                .ok();
        PodFixtures.await(
                cluster,
                "web-0",
                "is new",
                pod -> !PodFixtures.uid(pod).equals(PodFixtures.uid(first)));
        PodFixtures.awaitRunning(cluster, "web", 1);
    }

    private static void awaitImages(ClusterFixture cluster, String... images)
            throws InterruptedException {
        ClusterFixture.await(
                "running Pods with the images " + List.of(images),
                () -> {
                    var pods = PodFixtures.notTerminating(cluster, "web");
                    return pods.size() == images.length
                            && pods.stream().allMatch(PodFixtures::isReady)
                            && pods.stream()
                                    .sorted(Comparator.comparing(PodFixtures::name))
                                    .map(pod -> pod.at("/spec/containers/0/image").asString())
                                    .toList()
                                    .equals(List.of(images));
                });
    }

    private static void updates(ClusterFixture cluster) throws InterruptedException {
        String set = createStatefulSet(cluster, 3, "", PodFixtures.SPEC);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        String first = awaitRevision(cluster, set);
        PodFixtures.setImage(cluster, set, "nginx:1.28");
        awaitImages(cluster, "nginx:1.28", "nginx:1.28", "nginx:1.28");
        Expect.that(!awaitRevision(cluster, set).equals(first), "another revision", first);
        PodFixtures.setImage(cluster, set, "nginx:1.27");
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        Expect.same(first, awaitRevision(cluster, set), "the revision after going back");
    }

    /** Waits until all Pods have the same revision and returns it. */
    private static String awaitRevision(ClusterFixture cluster, String set)
            throws InterruptedException {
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

    private static void partition(ClusterFixture cluster, String set, int first) {
        cluster.patch(
                        set,
                        """
                        {"spec": {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": %d}}}}
                        """
                                .formatted(first))
                .ok();
    }

    private static void canary(ClusterFixture cluster) throws InterruptedException {
        String set = createStatefulSet(cluster, 3, "", PodFixtures.SPEC);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        partition(cluster, set, 3);
        PodFixtures.setImage(cluster, set, "nginx:1.28");
        Thread.sleep(1000);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.27");
        partition(cluster, set, 2);
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.28");
        for (String pod : List.of("web-0", "web-2")) {
            String old = PodFixtures.uid(cluster.get(PodFixtures.path(cluster, pod)).ok());
            cluster.delete(PodFixtures.path(cluster, pod)).ok();
            PodFixtures.await(cluster, pod, "is new", found -> !PodFixtures.uid(found).equals(old));
        }
        awaitImages(cluster, "nginx:1.27", "nginx:1.27", "nginx:1.28");
        partition(cluster, set, 0);
        awaitImages(cluster, "nginx:1.28", "nginx:1.28", "nginx:1.28");
    }
}
