package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** PodDisruptionBudgets and evictions. */
final class Disruptions {

    private static final String PREFIX = "[sig-apps] DisruptionController should ";

    private Disruptions() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(PREFIX + "create a PodDisruptionBudget", Disruptions::operations),
                Scenario.of(
                        PREFIX + "observe PodDisruptionBudget status updated", Disruptions::counts),
                Scenario.of(
                        PREFIX + "update/patch PodDisruptionBudget status", Disruptions::status),
                Scenario.of(PREFIX + "block an eviction until the PDB", Disruptions::blocks));
    }

    private static String make(Cluster cluster, String available) throws InterruptedException {
        String path = cluster.of("policy/v1", "poddisruptionbudgets");
        cluster.create(
                path,
                "{metadata: {name: budget}, spec: {minAvailable: %s, selector: {matchLabels: {app: web}}}}"
                        .formatted(available));
        cluster.await(
                path + "/budget",
                "the controller has seen it",
                budget -> budget.at("/status/observedGeneration").asInt() == 1);
        return path + "/budget";
    }

    private static void operations(Cluster cluster) throws InterruptedException {
        String budget = make(cluster, "1");
        cluster.update(budget, object -> object.withObject("/spec").put("minAvailable", "20%"));
        Expect.same(
                "20%", cluster.get(budget).ok().at("/spec/minAvailable").asString(), "the minimum");
        JsonNode patched = cluster.patch(budget, "{\"spec\": {\"minAvailable\": 3}}").ok();
        Expect.same(3, patched.at("/spec/minAvailable").asInt(), "the minimum");
        cluster.delete(budget).ok();
        Cluster.await("it is gone", () -> cluster.get(budget).code() == 404);
    }

    private static void counts(Cluster cluster) throws InterruptedException {
        String budget = make(cluster, "1");
        for (String name : List.of("a", "b", "c")) {
            Pods.create(cluster, name, "web", Pods.SPEC);
        }
        JsonNode status =
                cluster.await(
                                budget,
                                "two disruptions are allowed",
                                found -> found.at("/status/disruptionsAllowed").asInt() == 2)
                        .path("status");
        Expect.same(3, status.path("expectedPods").asInt(), "the expected Pods");
        Expect.same(3, status.path("currentHealthy").asInt(), "the healthy Pods");
        Expect.same(1, status.path("desiredHealthy").asInt(), "the desired Pods");
    }

    /**
     * The controller may put its own status back at any time: the answers show what was written.
     */
    private static void status(Cluster cluster) throws InterruptedException {
        String budget = make(cluster, "1");
        JsonNode updated =
                cluster.update(
                        budget + "/status",
                        object ->
                                object.withObject("/status/disruptedPods")
                                        .put("a", "2026-01-01T00:00:00Z"));
        Expect.that(updated.at("/status/disruptedPods").has("a"), "the Pod a", updated);
        JsonNode patched =
                cluster.patch(
                                budget + "/status",
                                """
                                {"status": {"disruptedPods": {"b": "2026-01-01T00:00:00Z"}}}
                                """)
                        .ok();
        Expect.that(patched.at("/status/disruptedPods").has("b"), "the Pod b", patched);
    }

    private static Answer evict(Cluster cluster, String pod) {
        return cluster.post(
                Pods.path(cluster, pod) + "/eviction",
                """
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}
                """
                        .formatted(pod));
    }

    private static void blocks(Cluster cluster) throws InterruptedException {
        String budget = make(cluster, "3");
        for (String name : List.of("a", "b", "c")) {
            Pods.create(cluster, name, "web", Pods.SPEC);
        }
        Pods.awaitRunning(cluster, "web", 3);
        cluster.await(
                budget,
                "all Pods are counted",
                found -> found.at("/status/currentHealthy").asInt() == 3);
        JsonNode refusal = Json.tree(evict(cluster, "a").text());
        Expect.same(429, refusal.path("code").asInt(), "the code");
        Expect.same(
                "DisruptionBudget", refusal.at("/details/causes/0/reason").asString(), "the cause");
        cluster.patch(budget, "{\"spec\": {\"minAvailable\": 2}}").ok();
        Cluster.await("an eviction is allowed", () -> evict(cluster, "a").code() == 201);
        Pods.awaitGone(cluster, "a");
        Cluster.await("the next one is blocked", () -> evict(cluster, "b").code() == 429);
    }
}
