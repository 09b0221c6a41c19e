package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** Conformance tests for the garbage collection of dependents. */
final class GarbageCollectorScenarios {

    private static final int FEW = 2;
    private static final int MANY = 10;

    private GarbageCollectorScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "delete RS created by deployment when not orphaning",
                        GarbageCollectorScenarios::deploymentInBackground),
                ConformanceScenario.of(
                        "orphan RS created by deployment when deleteOptions",
                        GarbageCollectorScenarios::deploymentOrphans),
                ConformanceScenario.of(
                        "delete pods created by rc when not orphaning",
                        GarbageCollectorScenarios::controllerInBackground),
                ConformanceScenario.of(
                        "orphan pods created by rc if delete options say so",
                        GarbageCollectorScenarios::controllerOrphans),
                ConformanceScenario.of(
                        "keep the rc around until all its pods are deleted",
                        GarbageCollectorScenarios::controllerInForeground),
                ConformanceScenario.of(
                        "not delete dependents that have both valid owner and owner",
                        GarbageCollectorScenarios::twoOwners),
                ConformanceScenario.of(
                        "should not be blocked by dependency circle",
                        GarbageCollectorScenarios::ownerCycle));
    }

    private static String controller(ClusterFixture cluster, String name, int replicas) {
        String path = cluster.core("replicationcontrollers");
        cluster.create(
                path,
                "{metadata: {name: %1$s}, spec: {replicas: %2$d, selector: {app: %1$s}, template: %3$s}}"
                        .formatted(name, replicas, PodFixtures.template(name)));
        return path + "/" + name;
    }

    private static String deployment(ClusterFixture cluster) throws InterruptedException {
        String path = cluster.of("apps/v1", "deployments");
        cluster.create(
                path,
                """
                {metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web}},
                  template: %s}}
                """
                        .formatted(PodFixtures.template("web")));
        PodFixtures.awaitRunning(cluster, "web", FEW);
        return path + "/web";
    }

    private static JsonNode replicaSets(ClusterFixture cluster) {
        return cluster.get(cluster.of("apps/v1", "replicasets")).ok().path("items");
    }

    private static void awaitGone(ClusterFixture cluster, String path) throws InterruptedException {
        ClusterFixture.await(path + " is gone", () -> cluster.get(path).code() == 404);
    }

    /** Upstream's garbage collector only considers the Pods that its informer has seen. */
    private static void awaitAllPods(ClusterFixture cluster, String controller)
            throws InterruptedException {
        cluster.await(
                controller,
                "the controller has seen all Pods",
                found -> found.at("/status/replicas").asInt() == MANY);
    }

    private static void deploymentInBackground(ClusterFixture cluster) throws InterruptedException {
        String deployment = deployment(cluster);
        cluster.delete(deployment, "Background");
        awaitGone(cluster, deployment);
        ClusterFixture.await("the ReplicaSet is gone", () -> replicaSets(cluster).isEmpty());
        ClusterFixture.await(
                "its Pods are gone", () -> PodFixtures.notTerminating(cluster, "web").isEmpty());
    }

    /**
     * Checks that deleting a Deployment with the Orphan policy keeps its ReplicaSet and Pods.
     * Pauses to give the garbage collector time to delete them by mistake.
     */
    private static void deploymentOrphans(ClusterFixture cluster) throws InterruptedException {
        String deployment = deployment(cluster);
        cluster.delete(deployment, "Orphan");
        awaitGone(cluster, deployment);
        Thread.sleep(1000);
        JsonNode sets = replicaSets(cluster);
        Expect.same(1, sets.size(), "the number of ReplicaSets");
        Expect.that(sets.at("/0/metadata/ownerReferences").isEmpty(), "no owner", sets.path(0));
        Expect.same(FEW, PodFixtures.notTerminating(cluster, "web").size(), "the number of Pods");
    }

    private static void controllerInBackground(ClusterFixture cluster) throws InterruptedException {
        String controller = controller(cluster, "a", FEW);
        ClusterFixture.await(
                "a Pod is there", () -> !PodFixtures.notTerminating(cluster, "a").isEmpty());
        cluster.delete(controller, "Background");
        awaitGone(cluster, controller);
        ClusterFixture.await(
                "its Pods are gone", () -> PodFixtures.notTerminating(cluster, "a").isEmpty());
    }

    private static void controllerOrphans(ClusterFixture cluster) throws InterruptedException {
        String controller = controller(cluster, "a", MANY);
        awaitAllPods(cluster, controller);
        cluster.delete(controller, "Orphan");
        awaitGone(cluster, controller);
        Thread.sleep(1000);
        var pods = PodFixtures.notTerminating(cluster, "a");
        Expect.same(MANY, pods.size(), "the number of Pods");
        for (JsonNode pod : pods) {
            Expect.that(pod.at("/metadata/ownerReferences").isEmpty(), "no owner", pod);
        }
    }

    private static void controllerInForeground(ClusterFixture cluster) throws InterruptedException {
        String controller = controller(cluster, "a", MANY);
        awaitAllPods(cluster, controller);
        cluster.delete(controller, "Foreground");
        awaitGone(cluster, controller);
        JsonNode left = cluster.get(cluster.core("pods")).ok().path("items");
        Expect.that(left.isEmpty(), "no Pod after its owner", left);
    }

    private static void twoOwners(ClusterFixture cluster) throws InterruptedException {
        String going = controller(cluster, "going", MANY);
        String staying = controller(cluster, "staying", 0);
        PodFixtures.awaitRunning(cluster, "going", MANY);
        String uid = PodFixtures.uid(cluster.get(staying).ok());
        var shared = PodFixtures.notTerminating(cluster, "going").subList(0, MANY / 2);
        for (JsonNode pod : shared) {
            addOwner(cluster, pod, "ReplicationController", "staying", uid);
        }
        cluster.delete(going, "Foreground");
        awaitGone(cluster, going);
        ClusterFixture.await(
                "only Pods with another owner are left",
                () -> PodFixtures.notTerminating(cluster, "going").size() == shared.size());
        for (JsonNode pod : shared) {
            JsonNode left = cluster.get(PodFixtures.path(cluster, PodFixtures.name(pod))).ok();
            Expect.same(PodFixtures.uid(pod), PodFixtures.uid(left), "the uid");
            Expect.that(!left.path("metadata").has("deletionTimestamp"), "a living Pod", left);
            Expect.same(
                    List.of("staying"),
                    JsonTrees.strings(left.at("/metadata/ownerReferences"), "/name"),
                    "the owners");
        }
    }

    private static void addOwner(
            ClusterFixture cluster, JsonNode pod, String kind, String name, String uid) {
        cluster.merge(
                PodFixtures.path(cluster, PodFixtures.name(pod)),
                """
                {"metadata": {"ownerReferences": [
                  {"apiVersion": "v1", "kind": "%s", "name": "%s", "uid": "%s"}]}}
                """
                        .formatted(kind, name, uid));
    }

    private static void ownerCycle(ClusterFixture cluster) throws InterruptedException {
        var pods = new ArrayList<JsonNode>();
        for (String name : List.of("pod1", "pod2", "pod3")) {
            pods.add(PodFixtures.create(cluster, name, "circle", PodFixtures.SPEC));
        }
        for (int i = 0; i < pods.size(); i++) {
            JsonNode owner = pods.get((i + 2) % pods.size());
            addOwner(cluster, pods.get(i), "Pod", PodFixtures.name(owner), PodFixtures.uid(owner));
        }
        cluster.delete(PodFixtures.path(cluster, "pod1"), "Background");
        ClusterFixture.await(
                "all Pods are gone", () -> PodFixtures.notTerminating(cluster, "circle").isEmpty());
    }
}
