package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** What happens to the dependents of objects that are deleted. */
final class GarbageCollection {

    private static final int FEW = 2;
    private static final int MANY = 10;

    private GarbageCollection() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(
                        "delete RS created by deployment when not orphaning",
                        GarbageCollection::deploymentInBackground),
                Scenario.of(
                        "orphan RS created by deployment when deleteOptions",
                        GarbageCollection::deploymentOrphans),
                Scenario.of(
                        "delete pods created by rc when not orphaning",
                        GarbageCollection::controllerInBackground),
                Scenario.of(
                        "orphan pods created by rc if delete options say so",
                        GarbageCollection::controllerOrphans),
                Scenario.of(
                        "keep the rc around until all its pods are deleted",
                        GarbageCollection::controllerInForeground),
                Scenario.of(
                        "not delete dependents that have both valid owner and owner",
                        GarbageCollection::twoOwners),
                Scenario.of(
                        "should not be blocked by dependency circle", GarbageCollection::circle));
    }

    private static String controller(Cluster cluster, String name, int replicas) {
        String path = cluster.core("replicationcontrollers");
        cluster.create(
                path,
                "{metadata: {name: %1$s}, spec: {replicas: %2$d, selector: {app: %1$s}, template: %3$s}}"
                        .formatted(name, replicas, Pods.template(name)));
        return path + "/" + name;
    }

    private static String deployment(Cluster cluster) throws InterruptedException {
        String path = cluster.of("apps/v1", "deployments");
        cluster.create(
                path,
                """
                {metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web}},
                  template: %s}}
                """
                        .formatted(Pods.template("web")));
        Pods.awaitRunning(cluster, "web", FEW);
        return path + "/web";
    }

    private static JsonNode replicaSets(Cluster cluster) {
        return cluster.get(cluster.of("apps/v1", "replicasets")).ok().path("items");
    }

    private static void awaitGone(Cluster cluster, String path) throws InterruptedException {
        Cluster.await(path + " is gone", () -> cluster.get(path).code() == 404);
    }

    private static void deploymentInBackground(Cluster cluster) throws InterruptedException {
        String deployment = deployment(cluster);
        cluster.delete(deployment, "Background");
        awaitGone(cluster, deployment);
        Cluster.await("the ReplicaSet is gone", () -> replicaSets(cluster).isEmpty());
        Cluster.await("its Pods are gone", () -> Pods.living(cluster, "web").isEmpty());
    }

    /** The collector gets time to be wrong, here and below. */
    private static void deploymentOrphans(Cluster cluster) throws InterruptedException {
        String deployment = deployment(cluster);
        cluster.delete(deployment, "Orphan");
        awaitGone(cluster, deployment);
        Thread.sleep(1000);
        JsonNode sets = replicaSets(cluster);
        Expect.same(1, sets.size(), "the number of ReplicaSets");
        Expect.that(sets.at("/0/metadata/ownerReferences").isEmpty(), "no owner", sets.path(0));
        Expect.same(FEW, Pods.living(cluster, "web").size(), "the number of Pods");
    }

    private static void controllerInBackground(Cluster cluster) throws InterruptedException {
        String controller = controller(cluster, "a", FEW);
        Cluster.await("a Pod is there", () -> !Pods.living(cluster, "a").isEmpty());
        cluster.delete(controller, "Background");
        awaitGone(cluster, controller);
        Cluster.await("its Pods are gone", () -> Pods.living(cluster, "a").isEmpty());
    }

    private static void controllerOrphans(Cluster cluster) throws InterruptedException {
        String controller = controller(cluster, "a", MANY);
        Cluster.await("all Pods are there", () -> Pods.living(cluster, "a").size() == MANY);
        cluster.delete(controller, "Orphan");
        awaitGone(cluster, controller);
        Thread.sleep(1000);
        var pods = Pods.living(cluster, "a");
        Expect.same(MANY, pods.size(), "the number of Pods");
        for (JsonNode pod : pods) {
            Expect.that(pod.at("/metadata/ownerReferences").isEmpty(), "no owner", pod);
        }
    }

    private static void controllerInForeground(Cluster cluster) throws InterruptedException {
        String controller = controller(cluster, "a", MANY);
        Cluster.await("all Pods are there", () -> Pods.living(cluster, "a").size() == MANY);
        cluster.delete(controller, "Foreground");
        awaitGone(cluster, controller);
        JsonNode left = cluster.get(cluster.core("pods")).ok().path("items");
        Expect.that(left.isEmpty(), "no Pod after its owner", left);
    }

    private static void twoOwners(Cluster cluster) throws InterruptedException {
        String going = controller(cluster, "going", MANY);
        String staying = controller(cluster, "staying", 0);
        Pods.awaitRunning(cluster, "going", MANY);
        String uid = Pods.uid(cluster.get(staying).ok());
        var shared = Pods.living(cluster, "going").subList(0, MANY / 2);
        for (JsonNode pod : shared) {
            own(cluster, pod, "ReplicationController", "staying", uid);
        }
        cluster.delete(going, "Foreground");
        awaitGone(cluster, going);
        Cluster.await(
                "only Pods with another owner are left",
                () -> Pods.living(cluster, "going").size() == shared.size());
        for (JsonNode pod : shared) {
            JsonNode left = cluster.get(Pods.path(cluster, Pods.name(pod))).ok();
            Expect.same(Pods.uid(pod), Pods.uid(left), "the uid");
            Expect.that(!left.path("metadata").has("deletionTimestamp"), "a living Pod", left);
            Expect.same(
                    List.of("staying"),
                    Json.texts(left.at("/metadata/ownerReferences"), "/name"),
                    "the owners");
        }
    }

    private static void own(Cluster cluster, JsonNode pod, String kind, String name, String uid) {
        cluster.merge(
                Pods.path(cluster, Pods.name(pod)),
                """
                {"metadata": {"ownerReferences": [
                  {"apiVersion": "v1", "kind": "%s", "name": "%s", "uid": "%s"}]}}
                """
                        .formatted(kind, name, uid));
    }

    private static void circle(Cluster cluster) throws InterruptedException {
        var pods = new ArrayList<JsonNode>();
        for (String name : List.of("pod1", "pod2", "pod3")) {
            pods.add(Pods.create(cluster, name, "circle", Pods.SPEC));
        }
        for (int i = 0; i < pods.size(); i++) {
            JsonNode owner = pods.get((i + 2) % pods.size());
            own(cluster, pods.get(i), "Pod", Pods.name(owner), Pods.uid(owner));
        }
        cluster.delete(Pods.path(cluster, "pod1"), "Background");
        Cluster.await("all Pods are gone", () -> Pods.living(cluster, "circle").isEmpty());
    }
}
