package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for updates of Deployments, ReplicaSets and ReplicationControllers. */
final class RolloutScenarios {

    private RolloutScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "deployment should support rollover", RolloutScenarios::rollover),
                ConformanceScenario.of(
                        "deployment should support proportional scaling",
                        RolloutScenarios::proportion),
                ConformanceScenario.of(
                        "run the lifecycle of a Deployment", RolloutScenarios::deployment),
                ConformanceScenario.of(
                        "ReplicaSet Replace and Patch tests", RolloutScenarios::replicaSet),
                ConformanceScenario.of(
                        "test the lifecycle of a ReplicationController",
                        RolloutScenarios::controller));
    }

    private static String createDeployment(ClusterFixture cluster, int replicas, String more) {
        String path = cluster.of("apps/v1", "deployments");
        cluster.create(
                path,
                "{metadata: {name: web}, spec: {replicas: %d, selector: {matchLabels: {app: web}}, %s template: %s}}"
                        .formatted(replicas, more, PodFixtures.template("web")));
        return path + "/web";
    }

    private static JsonNode replicaSet(ClusterFixture cluster, String image) {
        return JsonTrees.items(cluster.get(cluster.of("apps/v1", "replicasets")).ok().path("items"))
                .stream()
                .filter(set ->
                        set.at("/spec/template/spec/containers/0/image").asString().equals(image))
                .findFirst()
                .orElse(JsonTrees.object());
    }

    /** Checks that a second update replaces a rollout whose Pods cannot start. */
    private static void rollover(ClusterFixture cluster) throws InterruptedException {
        String deployment = createDeployment(cluster, 2, "minReadySeconds: 1,");
        PodFixtures.awaitRunning(cluster, "web", 2);
        PodFixtures.setImage(cluster, deployment, "example.invalid/none:1");
        ClusterFixture.await(
                "the first change begins",
                () ->
                        replicaSet(cluster, "example.invalid/none:1").at("/status/replicas").asInt()
                                > 0);
        PodFixtures.setImage(cluster, deployment, "nginx:1.28");
        cluster.await(
                deployment,
                "the second change is complete",
                found ->
                        found.at("/status/updatedReplicas").asInt() == 2
                                && found.at("/status/availableReplicas").asInt() == 2
                                && found.at("/status/replicas").asInt() == 2);
        Expect.same(
                0,
                replicaSet(cluster, "example.invalid/none:1").at("/spec/replicas").asInt(),
                "the replicas of the change between");
        Expect.same(
                0,
                replicaSet(cluster, "nginx:1.27").at("/spec/replicas").asInt(),
                "the replicas of the beginning");
    }

    /** Checks that both ReplicaSets of a stuck rollout scale in proportion to their sizes. */
    private static void proportion(ClusterFixture cluster) throws InterruptedException {
        String deployment =
                createDeployment(
                        cluster,
                        10,
                        "strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 3,"
                                + " maxUnavailable: 2}},");
        PodFixtures.awaitRunning(cluster, "web", 10);
        PodFixtures.setImage(cluster, deployment, "example.invalid/none:1");
        awaitSizes(cluster, 8, 5);
        cluster.patch(deployment + "/scale", "{\"spec\": {\"replicas\": 30}}").ok();
        awaitSizes(cluster, 20, 13);
    }

    private static void awaitSizes(ClusterFixture cluster, int first, int second)
            throws InterruptedException {
        ClusterFixture.await(
                "ReplicaSets of %d and %d".formatted(first, second),
                () ->
                        replicaSet(cluster, "nginx:1.27").at("/spec/replicas").asInt() == first
                                && replicaSet(cluster, "example.invalid/none:1")
                                                .at("/spec/replicas")
                                                .asInt()
                                        == second);
    }

    private static void deployment(ClusterFixture cluster) throws InterruptedException {
        String deployment = createDeployment(cluster, 1, "");
        awaitAvailable(cluster, deployment, 1);
        cluster.patch(
                        deployment,
                        "{\"metadata\": {\"labels\": {\"test\": \"patched\"}}, \"spec\":"
                                + " {\"replicas\": 2}}")
                .ok();
        awaitAvailable(cluster, deployment, 2);
        cluster.patch(deployment + "/scale", "{\"spec\": {\"replicas\": 3}}").ok();
        awaitAvailable(cluster, deployment, 3);
        Expect.same(
                3,
                cluster.get(deployment + "/status").ok().at("/spec/replicas").asInt(),
                "the replicas");
        JsonNode all = cluster.get("/apis/apps/v1/deployments?labelSelector=test%3Dpatched").ok();
        Expect.that(
                JsonTrees.strings(all.path("items"), "/metadata/namespace")
                        .contains(cluster.namespace()),
                "the Deployment among all of its label",
                all);
        cluster.delete(cluster.of("apps/v1", "deployments") + "?labelSelector=test%3Dpatched").ok();
        ClusterFixture.await("it is gone", () -> cluster.get(deployment).code() == 404);
    }

    private static void awaitAvailable(ClusterFixture cluster, String path, int count)
            throws InterruptedException {
        cluster.await(
                path,
                count + " available replicas",
                found -> found.at("/status/availableReplicas").asInt() == count);
    }

    private static void replicaSet(ClusterFixture cluster) throws InterruptedException {
        String sets = cluster.of("apps/v1", "replicasets");
        cluster.create(
                sets,
                "{metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: %s}}"
                        .formatted(PodFixtures.template("web")));
        PodFixtures.awaitRunning(cluster, "web", 1);
        cluster.update(sets + "/web/scale", scale -> scale.withObject("/spec").put("replicas", 2));
        PodFixtures.awaitRunning(cluster, "web", 2);
        cluster.patch(
                        sets + "/web",
                        "{\"metadata\": {\"labels\": {\"test\": \"patched\"}}, \"spec\":"
                                + " {\"replicas\": 3}}")
                .ok();
        JsonNode patched =
                cluster.await(
                        sets + "/web",
                        "three ready replicas",
                        set -> set.at("/status/readyReplicas").asInt() == 3);
        Expect.same("patched", patched.at("/metadata/labels/test").asString(), "the label");
    }

    private static void controller(ClusterFixture cluster) throws InterruptedException {
        String controllers = cluster.core("replicationcontrollers");
        cluster.create(
                controllers,
                "{metadata: {name: web, labels: {test: static}}, spec: {replicas: 1, selector: {app: web}, template: %s}}"
                        .formatted(PodFixtures.template("web")));
        PodFixtures.awaitRunning(cluster, "web", 1);
        String own = controllers + "/web";
        cluster.patch(own, "{\"metadata\": {\"labels\": {\"test-2\": \"patched\"}}}").ok();
        cluster.patch(
                        own + "/status",
                        "{\"status\": {\"readyReplicas\": 0, \"availableReplicas\": 0}}")
                .ok();
        cluster.patch(own + "/scale", "{\"spec\": {\"replicas\": 2}}").ok();
        JsonNode found =
                cluster.await(
                        own,
                        "two ready replicas",
                        each -> each.at("/status/readyReplicas").asInt() == 2);
        Expect.same("patched", found.at("/metadata/labels/test-2").asString(), "the label");
        cluster.delete(controllers + "?labelSelector=test%3Dstatic").ok();
        ClusterFixture.await("it is gone", () -> cluster.get(own).code() == 404);
    }
}
