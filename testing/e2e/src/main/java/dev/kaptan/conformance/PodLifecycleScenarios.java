package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Conformance tests for the Pod API, from creation to deletion. */
final class PodLifecycleScenarios {

    private static final String PREFIX = "[sig-node] Pods should ";
    private static final String GENERATION =
            "[sig-node] Pods Extended (pod generation) Pod Generation ";
    private static final String EPHEMERAL = "[sig-node] Ephemeral Containers [NodeConformance] ";

    private PodLifecycleScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "be submitted and removed", PodLifecycleScenarios::submitted),
                ConformanceScenario.of(PREFIX + "be updated", PodLifecycleScenarios::updated),
                ConformanceScenario.of(
                        PREFIX + "get a host IP", PodLifecycleScenarios::hostAddress),
                ConformanceScenario.of(
                        PREFIX + "delete a collection of pods", PodLifecycleScenarios::collection),
                ConformanceScenario.of(
                        PREFIX + "patch a pod status", PodLifecycleScenarios::status),
                ConformanceScenario.of(
                        PREFIX + "run through the lifecycle of Pods",
                        PodLifecycleScenarios::lifecycle),
                ConformanceScenario.of(
                        PREFIX + "allow activeDeadlineSeconds to be",
                        PodLifecycleScenarios::deadline),
                ConformanceScenario.of(
                        "Pods Set QOS Class should be set on Pods",
                        PodLifecycleScenarios::qosClass),
                ConformanceScenario.of(
                        GENERATION + "pod generation should start at 1",
                        PodLifecycleScenarios::generationIncrements),
                ConformanceScenario.of(
                        GENERATION + "custom-set generation on new",
                        PodLifecycleScenarios::ownGeneration),
                ConformanceScenario.of(
                        GENERATION + "issue 500 podspec updates",
                        PodLifecycleScenarios::manyUpdates),
                ConformanceScenario.of(
                        EPHEMERAL + "will start an ephemeral", cluster -> ephemeral(cluster, 1)),
                ConformanceScenario.of(
                        EPHEMERAL + "should update the ephemeral",
                        cluster -> ephemeral(cluster, 2)));
    }

    private static JsonNode run(ClusterFixture cluster) throws InterruptedException {
        PodFixtures.create(cluster, "pod", "web", PodFixtures.SPEC);
        return PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
    }

    private static void submitted(ClusterFixture cluster) throws InterruptedException {
        String pods = cluster.core("pods") + "?labelSelector=app%3Dweb";
        String revision = cluster.get(pods).ok().at("/metadata/resourceVersion").asString();
        run(cluster);
        Expect.same(1, cluster.get(pods).ok().path("items").size(), "the number of Pods");
        cluster.delete(PodFixtures.path(cluster, "pod") + "?gracePeriodSeconds=5").ok();
        PodFixtures.awaitDeleted(cluster, "pod");
        var events =
                cluster.get(pods + "&watch=true&timeoutSeconds=1&resourceVersion=" + revision)
                        .events();
        Expect.same("ADDED", events.getFirst().path("type").asString(), "the first event");
        Expect.same("DELETED", events.getLast().path("type").asString(), "the last event");
        Expect.that(
                events.stream()
                        .anyMatch(event ->
                                event.path("type").asString().equals("MODIFIED")
                                        && event.at("/object/metadata").has("deletionTimestamp")),
                "a deletion timestamp before the end",
                events.size() + " events");
        Expect.that(cluster.get(pods).ok().path("items").isEmpty(), "no Pod", pods);
    }

    private static void updated(ClusterFixture cluster) throws InterruptedException {
        run(cluster);
        cluster.update(
                PodFixtures.path(cluster, "pod"),
                pod -> pod.withObject("/metadata/labels").put("app", "updated"));
        Expect.same(
                1,
                PodFixtures.notTerminating(cluster, "updated").size(),
                "the Pods with the new label");
        Expect.same(
                0,
                PodFixtures.notTerminating(cluster, "web").size(),
                "the Pods with the old label");
    }

    private static void hostAddress(ClusterFixture cluster) throws InterruptedException {
        JsonNode status = run(cluster).path("status");
        String address = status.path("hostIP").asString("");
        Expect.that(address.matches("[0-9.]+|[0-9a-f:]+"), "the node's address", status);
        Expect.same(address, status.at("/hostIPs/0/ip").asString(), "the first of the addresses");
    }

    private static void collection(ClusterFixture cluster) throws InterruptedException {
        for (String name : List.of("a", "b", "c")) {
            PodFixtures.create(cluster, name, "web", PodFixtures.SPEC);
        }
        String pods = cluster.core("pods") + "?labelSelector=app%3Dweb";
        Expect.same(3, cluster.get(pods).ok().path("items").size(), "the number of Pods");
        cluster.delete(pods).ok();
        ClusterFixture.await("none is left", () -> cluster.get(pods).ok().path("items").isEmpty());
    }

    private static void status(ClusterFixture cluster) throws InterruptedException {
        run(cluster);
        JsonNode patched =
                cluster.patch(
                                PodFixtures.path(cluster, "pod") + "/status",
                                "{\"status\": {\"message\": \"Patched by a test\", \"reason\":"
                                        + " \"E2E\"}}")
                        .ok();
        Expect.same("Patched by a test", patched.at("/status/message").asString(), "the message");
        Expect.same("E2E", patched.at("/status/reason").asString(), "the reason");
    }

    private static void lifecycle(ClusterFixture cluster) throws InterruptedException {
        run(cluster);
        String path = PodFixtures.path(cluster, "pod");
        cluster.merge(
                path,
                """
                {"metadata": {"labels": {"test": "patched"}},
                 "spec": {"containers": [{"name": "main", "image": "nginx:1.28"}]}}
                """);
        JsonNode pod =
                PodFixtures.await(
                        cluster,
                        "pod",
                        "runs the new image",
                        found ->
                                PodFixtures.isReady(found)
                                        && found.at("/status/containerStatuses/0/restartCount")
                                                        .asInt()
                                                == 1);
        Expect.same("patched", pod.at("/metadata/labels/test").asString(), "the label");
        JsonNode replaced = cluster.update(path + "/status", PodLifecycleScenarios::unready);
        Expect.that(
                PodFixtures.hasCondition(replaced, "Ready", "False"),
                "a Pod that is not ready",
                replaced);
        cluster.delete(cluster.core("pods") + "?labelSelector=test%3Dpatched").ok();
        PodFixtures.awaitDeleted(cluster, "pod");
    }

    private static void unready(ObjectNode pod) {
        for (JsonNode condition : pod.at("/status/conditions")) {
            if (condition.path("type").asString().equals("Ready")) {
                ((ObjectNode) condition).put("status", "False");
            }
        }
    }

    private static void deadline(ClusterFixture cluster) throws InterruptedException {
        run(cluster);
        cluster.patch(
                        PodFixtures.path(cluster, "pod"),
                        "{\"spec\": {\"activeDeadlineSeconds\": 2}}")
                .ok();
        JsonNode pod = PodFixtures.awaitPhase(cluster, "pod", "Failed");
        Expect.same("DeadlineExceeded", pod.at("/status/reason").asString(), "the reason");
    }

    private static void qosClass(ClusterFixture cluster) {
        JsonNode pod =
                PodFixtures.create(
                        cluster,
                        "pod",
                        "web",
                        """
                        {containers: [{name: main, image: 'nginx:1.27', resources: {
                          requests: {cpu: 100m, memory: 100Mi}, limits: {cpu: 100m, memory: 100Mi}}}]}
                        """);
        Expect.same("Guaranteed", pod.at("/status/qosClass").asString(), "the class");
    }

    private static int generation(JsonNode pod) {
        return pod.at("/metadata/generation").asInt();
    }

    private static void awaitObserved(ClusterFixture cluster, int generation)
            throws InterruptedException {
        PodFixtures.await(
                cluster,
                "pod",
                "is observed at generation " + generation,
                pod ->
                        generation(pod) == generation
                                && pod.at("/status/observedGeneration").asInt() == generation);
    }

    private static void generationIncrements(ClusterFixture cluster) throws InterruptedException {
        Expect.same(1, generation(run(cluster)), "the generation");
        awaitObserved(cluster, 1);
        String path = PodFixtures.path(cluster, "pod");
        cluster.patch(path, "{\"metadata\": {\"labels\": {\"test\": \"yes\"}}}").ok();
        awaitObserved(cluster, 1);
        cluster.patch(path, "{\"spec\": {\"activeDeadlineSeconds\": 3000}}").ok();
        awaitObserved(cluster, 2);
        cluster.patch(path, "{\"spec\": {\"activeDeadlineSeconds\": 2000}}").ok();
        awaitObserved(cluster, 3);
    }

    private static void ownGeneration(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("pods"),
                """
                {metadata: {name: pod, generation: 100, finalizers: [example.com/conformance]}, spec: %s}
                """
                        .formatted(PodFixtures.SPEC));
        JsonNode pod = PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        Expect.same(1, generation(pod), "the generation");
        cluster.delete(PodFixtures.path(cluster, "pod") + "?gracePeriodSeconds=5").ok();
        pod = cluster.get(PodFixtures.path(cluster, "pod")).ok();
        Expect.same(2, generation(pod), "the generation of a Pod that is being deleted");
        cluster.patch(PodFixtures.path(cluster, "pod"), "{\"metadata\": {\"finalizers\": null}}")
                .ok();
        PodFixtures.awaitDeleted(cluster, "pod");
    }

    private static void manyUpdates(ClusterFixture cluster) throws InterruptedException {
        run(cluster);
        for (int i = 1; i < 500; i++) {
            cluster.patch(
                            PodFixtures.path(cluster, "pod"),
                            "{\"spec\": {\"activeDeadlineSeconds\": %d}}".formatted(10_000 - i))
                    .ok();
        }
        awaitObserved(cluster, 500);
    }

    private static void ephemeral(ClusterFixture cluster, int count) throws InterruptedException {
        run(cluster);
        for (int i = 1; i <= count; i++) {
            cluster.merge(
                    PodFixtures.path(cluster, "pod") + "/ephemeralcontainers",
                    """
                    {"spec": {"ephemeralContainers": [{"name": "debugger-%d", "image": "busybox:1.36",
                      "command": ["sleep", "1000"]}]}}
                    """
                            .formatted(i));
            int running = i;
            PodFixtures.await(
                    cluster,
                    "pod",
                    "runs ephemeral containers: " + i,
                    pod ->
                            JsonTrees.items(pod.at("/status/ephemeralContainerStatuses")).stream()
                                            .filter(each -> each.path("state").has("running"))
                                            .count()
                                    == running);
        }
        Expect.same(
                count,
                cluster.get(PodFixtures.path(cluster, "pod"))
                        .ok()
                        .at("/spec/ephemeralContainers")
                        .size(),
                "the number of ephemeral containers");
    }
}
