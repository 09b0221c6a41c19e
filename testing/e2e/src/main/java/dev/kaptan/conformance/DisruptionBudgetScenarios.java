package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for PodDisruptionBudgets and evictions. */
final class DisruptionBudgetScenarios {

    private static final String PREFIX = "[sig-apps] DisruptionController should ";

    private DisruptionBudgetScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "create a PodDisruptionBudget",
                        DisruptionBudgetScenarios::operations),
                ConformanceScenario.of(
                        PREFIX + "observe PodDisruptionBudget status updated",
                        DisruptionBudgetScenarios::counts),
                ConformanceScenario.of(
                        PREFIX + "update/patch PodDisruptionBudget status",
                        DisruptionBudgetScenarios::status),
                ConformanceScenario.of(
                        PREFIX + "block an eviction until the PDB",
                        DisruptionBudgetScenarios::blocks));
    }

    private static String createBudget(ClusterFixture cluster, String available)
            throws InterruptedException {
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

    private static void operations(ClusterFixture cluster) throws InterruptedException {
        String budget = createBudget(cluster, "1");
        cluster.update(budget, object -> object.withObject("/spec").put("minAvailable", "20%"));
        Expect.same(
                "20%", cluster.get(budget).ok().at("/spec/minAvailable").asString(), "the minimum");
        JsonNode patched = cluster.patch(budget, "{\"spec\": {\"minAvailable\": 3}}").ok();
        Expect.same(3, patched.at("/spec/minAvailable").asInt(), "the minimum");
        cluster.delete(budget).ok();
        ClusterFixture.await("it is gone", () -> cluster.get(budget).code() == 404);
    }

    private static void counts(ClusterFixture cluster) throws InterruptedException {
        String budget = createBudget(cluster, "1");
        for (String name : List.of("a", "b", "c")) {
            PodFixtures.create(cluster, name, "web", PodFixtures.SPEC);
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
     * Checks status updates and patches. Inspects the responses instead of reading the object
     * again, because the controller may overwrite the status.
     */
    private static void status(ClusterFixture cluster) throws InterruptedException {
        String budget = createBudget(cluster, "1");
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

    private static ApiReply evict(ClusterFixture cluster, String pod) {
        return cluster.post(
                PodFixtures.path(cluster, pod) + "/eviction",
                """
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}
                """
                        .formatted(pod));
    }

    private static void blocks(ClusterFixture cluster) throws InterruptedException {
        String budget = createBudget(cluster, "3");
        for (String name : List.of("a", "b", "c")) {
            PodFixtures.create(cluster, name, "web", PodFixtures.SPEC);
        }
        PodFixtures.awaitRunning(cluster, "web", 3);
        cluster.await(
                budget,
                "all Pods are counted",
                found -> found.at("/status/currentHealthy").asInt() == 3);
        JsonNode rejection = JsonTrees.tree(evict(cluster, "a").text());
        Expect.same(429, rejection.path("code").asInt(), "the code");
        Expect.same(
                "DisruptionBudget",
                rejection.at("/details/causes/0/reason").asString(),
                "the cause");
        cluster.patch(budget, "{\"spec\": {\"minAvailable\": 2}}").ok();
        ClusterFixture.await("an eviction is allowed", () -> evict(cluster, "a").code() == 201);
        PodFixtures.awaitDeleted(cluster, "a");
        ClusterFixture.await("the next one is blocked", () -> evict(cluster, "b").code() == 429);
    }
}
