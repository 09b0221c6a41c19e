package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;

/** Conformance tests for the Service API and its controllers. They send no traffic. */
final class ServiceApiScenarios {

    private static final String PREFIX = "[sig-network] Services should ";
    private static final int COUNT = 100;
    private static final int BATCH = 10;

    private ServiceApiScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "find a service from listing all",
                        ServiceApiScenarios::listedInAllNamespaces),
                ConformanceScenario.of(
                        PREFIX + "delete a collection of services",
                        ServiceApiScenarios::collection),
                ConformanceScenario.of(
                        PREFIX + "complete a service status lifecycle",
                        ServiceApiScenarios::status),
                ConformanceScenario.of(
                        "Service endpoints latency should not be", ServiceApiScenarios::latency));
    }

    private static void listedInAllNamespaces(ClusterFixture cluster) {
        JsonNode all = cluster.get("/api/v1/services").ok().path("items");
        Expect.that(
                JsonTrees.items(all).stream()
                        .anyMatch(service ->
                                PodFixtures.name(service).equals("kubernetes")
                                        && service.at("/metadata/namespace")
                                                .asString()
                                                .equals("default")),
                "the Service kubernetes in default",
                JsonTrees.strings(all, "/metadata/name"));
    }

    private static void collection(ClusterFixture cluster) {
        String services = cluster.core("services");
        for (String name : List.of("one", "two", "three")) {
            cluster.create(
                    services,
                    "{metadata: {name: %s, labels: {set: %s}}, spec: {ports: [{port: 80}]}}"
                            .formatted(name, name.equals("three") ? "other" : "test"));
        }
        Expect.same(3, cluster.get(services).ok().path("items").size(), "the number of Services");
        cluster.delete(services + "?labelSelector=set%3Dtest").ok();
        Expect.same(
                List.of("three"),
                JsonTrees.strings(cluster.get(services).ok().path("items"), "/metadata/name"),
                "the Services");
    }

    private static void status(ClusterFixture cluster) throws InterruptedException {
        String service = cluster.core("services/test");
        cluster.create(
                cluster.core("services"),
                "{metadata: {name: test}, spec: {type: LoadBalancer, ports: [{port: 80}]}}");
        cluster.get(service + "/status").ok();
        JsonNode patched =
                cluster.patch(
                                service + "/status",
                                """
                                {"metadata": {"annotations": {"patched": "true"}},
                                 "status": {"loadBalancer": {"ingress": [{"ip": "203.0.113.1"}]}}}
                                """)
                        .ok();
        Expect.same(
                "203.0.113.1",
                patched.at("/status/loadBalancer/ingress/0/ip").asString(),
                "the address");
        Expect.same(
                "true", patched.at("/metadata/annotations/patched").asString(), "the annotation");
        JsonNode updated =
                cluster.update(
                        service + "/status",
                        object ->
                                object.withObject("/status")
                                        .putArray("conditions")
                                        .addObject()
                                        .put("type", "StatusUpdate")
                                        .put("status", "True")
                                        .put("reason", "Test")
                                        .put("message", "text")
                                        .put("lastTransitionTime", "2026-01-01T00:00:00Z"));
        Expect.that(
                PodFixtures.hasCondition(updated, "StatusUpdate", "True"),
                "the condition",
                updated);
        cluster.patch(service, "{\"metadata\": {\"labels\": {\"test\": \"patched\"}}}").ok();
        cluster.delete(service).ok();
        ClusterFixture.await("it is gone", () -> cluster.get(service).code() == 404);
    }

    /** Checks that of 100 new Services, half get endpoints within 20 s and 90% within 50 s. */
    private static void latency(ClusterFixture cluster) throws InterruptedException {
        PodFixtures.create(cluster, "web", "web", PodFixtures.SPEC);
        PodFixtures.awaitRunning(cluster, "web", 1);
        var waits = new HashMap<String, Duration>();
        // In batches, or the first Service's wait would include the creation of all others.
        for (int first = 0; first < COUNT; first += BATCH) {
            var created = new HashMap<String, Instant>();
            for (int i = first; i < first + BATCH; i++) {
                created.put("s-" + i, Instant.now());
                cluster.create(
                        cluster.core("services"),
                        "{metadata: {name: s-%d}, spec: {selector: {app: web}, ports: [{port: 80}]}}"
                                .formatted(i));
            }
            ClusterFixture.await(
                    "the Services have endpoints",
                    () -> {
                        for (String name : withEndpoints(cluster)) {
                            waits.computeIfAbsent(
                                    name, key -> Duration.between(created.get(key), Instant.now()));
                        }
                        return waits.keySet().containsAll(created.keySet());
                    });
        }
        var sorted = waits.values().stream().sorted().toList();
        Duration half = sorted.get(COUNT / 2);
        Expect.that(half.toSeconds() < 20, "half within 20 s", half);
        Duration most = sorted.get(COUNT * 9 / 10);
        Expect.that(most.toSeconds() < 50, "nine in ten within 50 s", most);
    }

    /** Returns the names of the Services that have endpoints. */
    private static List<String> withEndpoints(ClusterFixture cluster) {
        JsonNode slices =
                cluster.get(cluster.of("discovery.k8s.io/v1", "endpointslices")).ok().path("items");
        return JsonTrees.items(slices).stream()
                .filter(slice -> !slice.path("endpoints").isEmpty())
                .map(slice -> slice.at("/metadata/labels/kubernetes.io~1service-name").asString())
                .toList();
    }
}
