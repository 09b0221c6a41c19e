package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Conformance tests for Deployments, ReplicaSets and ReplicationControllers with running Pods. */
final class WorkloadScenarios {

    /** A Pod template. Even clusters without a registry have its image. */
    private static final String POD =
            """
            {"metadata": {"labels": {"app": "%s"}}, "spec": {"terminationGracePeriodSeconds": 0,
              "containers": [{"name": "main", "image": "nginx:1.27"}]}}
            """;

    private WorkloadScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        "[sig-apps] Deployment RollingUpdateDeployment should delete old pods and"
                                + " create new ones [Conformance]",
                        cluster -> replacesPods(cluster, "RollingUpdate")),
                new ConformanceScenario(
                        "[sig-apps] Deployment RecreateDeployment should delete old pods and create"
                                + " new ones [Conformance]",
                        cluster -> replacesPods(cluster, "Recreate")),
                new ConformanceScenario(
                        "[sig-apps] Deployment deployment should delete old replica sets"
                                + " [Conformance]",
                        WorkloadScenarios::deletesOldReplicaSets),
                new ConformanceScenario(
                        "[sig-apps] Deployment Deployment should have a working scale subresource"
                                + " [Conformance]",
                        cluster -> scales(cluster, apps(cluster, "deployments"))),
                new ConformanceScenario(
                        "[sig-apps] ReplicaSet Replicaset should have a working scale subresource"
                                + " [Conformance]",
                        cluster -> scales(cluster, apps(cluster, "replicasets"))),
                new ConformanceScenario(
                        "[sig-apps] ReplicationController should get and update a"
                                + " ReplicationController scale [Conformance]",
                        cluster -> scales(cluster, cluster.core("replicationcontrollers"))),
                new ConformanceScenario(
                        "[sig-apps] ReplicaSet should adopt matching pods on creation and release"
                                + " no longer matching pods [Conformance]",
                        cluster -> {
                            adopts(cluster, apps(cluster, "replicasets"));
                            releases(cluster);
                        }),
                new ConformanceScenario(
                        "[sig-apps] ReplicationController should adopt matching pods on creation"
                                + " [Conformance]",
                        cluster -> adopts(cluster, cluster.core("replicationcontrollers"))),
                new ConformanceScenario(
                        "[sig-apps] ReplicationController should release no longer matching pods"
                                + " [Conformance]",
                        cluster -> {
                            create(cluster, cluster.core("replicationcontrollers"), 1, "");
                            awaitPods(cluster, 1);
                            releases(cluster);
                        }));
    }

    private static String apps(ClusterFixture cluster, String plural) {
        return "/apis/apps/v1/namespaces/" + cluster.namespace() + "/" + plural;
    }

    /** Creates a workload named {@code web}, whose Pods have the label {@code app=web}. */
    private static void create(ClusterFixture cluster, String path, int replicas, String more) {
        boolean old = path.endsWith("replicationcontrollers");
        cluster.post(
                        path,
                        """
                        {"metadata": {"name": "web"}, "spec": {"replicas": %d, "selector": %s,
                          %s "template": %s}}
                        """
                                .formatted(
                                        replicas,
                                        old
                                                ? "{\"app\": \"web\"}"
                                                : "{\"matchLabels\": {\"app\": \"web\"}}",
                                        more,
                                        POD.formatted("web")))
                .ok();
    }

    private static List<JsonNode> pods(ClusterFixture cluster) {
        return PodFixtures.notTerminating(cluster, "web");
    }

    /** Waits until this many Pods are running and returns their UIDs. */
    private static Set<String> awaitPods(ClusterFixture cluster, int count)
            throws InterruptedException {
        return PodFixtures.awaitRunning(cluster, "web", count).stream()
                .map(PodFixtures::uid)
                .collect(Collectors.toSet());
    }

    private static void replacesPods(ClusterFixture cluster, String strategy)
            throws InterruptedException {
        String path = apps(cluster, "deployments");
        create(cluster, path, 2, "\"strategy\": {\"type\": \"%s\"},".formatted(strategy));
        Set<String> old = awaitPods(cluster, 2);
        change(cluster, "second");
        ClusterFixture.await(
                "two new Pods",
                () ->
                        pods(cluster).size() == 2
                                && pods(cluster).stream()
                                        .noneMatch(pod ->
                                                old.contains(pod.at("/metadata/uid").asString())));
        ClusterFixture.await(
                "the Deployment is complete",
                () -> {
                    JsonNode status = cluster.get(path + "/web").ok().path("status");
                    return status.path("updatedReplicas").asInt() == 2
                            && status.path("availableReplicas").asInt() == 2;
                });
    }

    private static void change(ClusterFixture cluster, String version) {
        cluster.patch(
                        apps(cluster, "deployments") + "/web",
                        """
                        {"spec": {"template": {"metadata": {"annotations": {"version": "%s"}}}}}
                        """
                                .formatted(version))
                .ok();
    }

    private static void deletesOldReplicaSets(ClusterFixture cluster) throws InterruptedException {
        create(cluster, apps(cluster, "deployments"), 1, "\"revisionHistoryLimit\": 0,");
        awaitPods(cluster, 1);
        change(cluster, "second");
        ClusterFixture.await(
                "only the new ReplicaSet is left",
                () -> {
                    JsonNode sets = cluster.get(apps(cluster, "replicasets")).ok().path("items");
                    return sets.size() == 1
                            && sets.at("/0/spec/template/metadata/annotations/version")
                                    .asString()
                                    .equals("second");
                });
    }

    private static void scales(ClusterFixture cluster, String path) throws InterruptedException {
        create(cluster, path, 1, "");
        awaitPods(cluster, 1);
        JsonNode scale = cluster.get(path + "/web/scale").ok();
        Expect.same(1, scale.at("/spec/replicas").asInt(), "the replicas");
        cluster.patch(path + "/web/scale", "{\"spec\": {\"replicas\": 3}}").ok();
        Expect.same(
                3, cluster.get(path + "/web").ok().at("/spec/replicas").asInt(), "the replicas");
        awaitPods(cluster, 3);
    }

    private static void adopts(ClusterFixture cluster, String path) throws InterruptedException {
        cluster.post(
                        cluster.core("pods"),
                        POD.formatted("web")
                                .replace("{\"labels\"", "{\"name\": \"orphan\", \"labels\""))
                .ok();
        create(cluster, path, 1, "");
        ClusterFixture.await(
                "the Pod has an owner",
                () ->
                        cluster.get(cluster.core("pods/orphan"))
                                .ok()
                                .at("/metadata/ownerReferences/0/name")
                                .asString("")
                                .equals("web"));
        awaitPods(cluster, 1);
    }

    private static void releases(ClusterFixture cluster) throws InterruptedException {
        String name = pods(cluster).getFirst().at("/metadata/name").asString();
        String pod = cluster.core("pods/" + name);
        cluster.patch(pod, "{\"metadata\": {\"labels\": {\"app\": \"other\"}}}").ok();
        ClusterFixture.await(
                "the Pod has no owner",
                () -> cluster.get(pod).ok().at("/metadata/ownerReferences").isEmpty());
        ClusterFixture.await("another Pod takes its place", () -> pods(cluster).size() == 1);
    }
}
