package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.function.Predicate;

/** Creates and waits for Pods in the test's namespace. */
final class PodFixtures {

    /**
     * The spec of a Pod that runs until stopped. Even clusters without a registry have its image.
     */
    static final String SPEC =
            "{terminationGracePeriodSeconds: 0, containers: [{name: main, image: 'nginx:1.27'}]}";

    private PodFixtures() {}

    /** Returns a template for long-running Pods whose {@code app} label has the given value. */
    static String template(String app) {
        return "{metadata: {labels: {app: %s}}, spec: %s}".formatted(app, SPEC);
    }

    static String path(ClusterFixture cluster, String name) {
        return cluster.core("pods/" + name);
    }

    /** Creates a Pod whose {@code app} label has the given value. */
    static JsonNode create(ClusterFixture cluster, String name, String app, String spec) {
        return cluster.create(
                cluster.core("pods"),
                "{metadata: {name: %s, labels: {app: %s}}, spec: %s}".formatted(name, app, spec));
    }

    /** Changes the image in a workload's Pod template. */
    static void setImage(ClusterFixture cluster, String workload, String image) {
        cluster.merge(
                workload,
                """
                {"spec": {"template": {"spec": {"containers": [{"name": "main", "image": "%s"}]}}}}
                """
                        .formatted(image));
    }

    /** Returns the Pods with the given {@code app} label that are not being deleted. */
    static List<JsonNode> notTerminating(ClusterFixture cluster, String app) {
        return JsonTrees.items(
                        cluster.get(cluster.core("pods") + "?labelSelector=app%3D" + app)
                                .ok()
                                .path("items"))
                .stream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .toList();
    }

    /**
     * Waits until exactly {@code count} Pods have the given {@code app} label and all are running.
     */
    static List<JsonNode> awaitRunning(ClusterFixture cluster, String app, int count)
            throws InterruptedException {
        ClusterFixture.await(
                count + " running Pods",
                () -> {
                    var pods = notTerminating(cluster, app);
                    return pods.size() == count && pods.stream().allMatch(PodFixtures::isReady);
                });
        return notTerminating(cluster, app);
    }

    static boolean isReady(JsonNode pod) {
        return hasCondition(pod, "Ready", "True");
    }

    static boolean hasCondition(JsonNode object, String type, String status) {
        return JsonTrees.items(object.at("/status/conditions")).stream()
                .anyMatch(each ->
                        each.path("type").asString().equals(type)
                                && each.path("status").asString().equals(status));
    }

    static JsonNode awaitPhase(ClusterFixture cluster, String name, String phase)
            throws InterruptedException {
        return await(
                cluster,
                name,
                "is " + phase,
                pod -> pod.at("/status/phase").asString().equals(phase));
    }

    static JsonNode await(
            ClusterFixture cluster, String name, String what, Predicate<JsonNode> condition)
            throws InterruptedException {
        return cluster.await(path(cluster, name), "Pod " + name + " " + what, condition);
    }

    static void awaitDeleted(ClusterFixture cluster, String name) throws InterruptedException {
        ClusterFixture.await(
                "Pod " + name + " is gone", () -> cluster.get(path(cluster, name)).code() == 404);
    }

    static String uid(JsonNode object) {
        return object.at("/metadata/uid").asString();
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asString();
    }
}
