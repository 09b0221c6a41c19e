package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares eviction responses and the resulting PodDisruptionBudget with upstream. */
class UpstreamEvictionTest {
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";

    private final TestServer cluster = new TestServer();

    @BeforeEach
    void admitPods() {
        cluster.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\":{\"name\":\"default\"}}");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> evictions() throws IOException {
        try (var in = UpstreamEvictionTest.class.getResourceAsStream("/upstream/eviction.json")) {
            var rows = Json.objectsAt(Json.parseObject(in.readAllBytes()), "cases");
            return IntStream.range(0, rows.size())
                    .mapToObj(i ->
                            DynamicTest.dynamicTest(
                                    Json.text(rows.get(i), "title"),
                                    () -> evict(rows.get(i), "p" + i)));
        }
    }

    /**
     * The server updates the Pod before deleting it, which must not fail the client's precondition.
     */
    @Test
    void anEvictionHonorsTheClientsResourceVersion() {
        var row = Json.object().put("phase", "Running").put("ready", true);
        create(row, "known");
        var known = Json.text(cluster.get(PODS + "/known"), "metadata", "resourceVersion");
        assertThat(cluster.failure(evictionOf("known", "1")).status().code()).isEqualTo(409);
        var untouched = cluster.get(PODS + "/known");
        assertThat(Json.text(untouched, "metadata", "resourceVersion")).isEqualTo(known);
        assertThat(TestServer.code(cluster.send(evictionOf("known", known)))).isEqualTo(201);
    }

    /** As kube-apiserver 1.34.3 responds. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"matchExpressions\":[{\"key\":\"app\",\"operator\":\"DoesNotExist\"}]}"
            })
    void aBudgetProtectsAPodWithoutLabels(String selector) {
        create(Json.object().put("phase", "Running").put("ready", true), "bare");
        var pod = cluster.get(PODS + "/bare");
        Json.ensureObject(pod, "metadata").remove("labels");
        cluster.put(PODS + "/bare", pod);
        cluster.post(
                BUDGETS,
                """
                {"metadata":{"name":"all"},"spec":{"minAvailable":1,"selector":%s}}
                """
                        .formatted(selector));
        var eviction = call("POST", PODS + "/bare/eviction", "{\"metadata\":{\"name\":\"bare\"}}");
        assertThat(cluster.failure(eviction).status().code()).isEqualTo(429);
    }

    private static TestServer.Call evictionOf(String pod, String resourceVersion) {
        return call(
                "POST",
                PODS + "/" + pod + "/eviction",
                """
                {"metadata":{"name":"%s"},
                 "deleteOptions":{"preconditions":{"resourceVersion":"%s"}}}
                """
                        .formatted(pod, resourceVersion));
    }

    private void evict(ObjectNode row, String pod) {
        create(row, pod);
        for (int i = 0; i < row.path("budgets").asInt(); i++) {
            budget(row, pod, i == 0 ? "b" : "b" + i);
        }
        var expected = Json.ensureObject(row, "result", "answer");
        var query = row.path("dryRun").asBoolean(false) ? "?dryRun=All" : "";
        var eviction =
                call(
                        "POST",
                        PODS + "/" + pod + "/eviction" + query,
                        "{\"metadata\":{\"name\":\"" + pod + "\"}}");
        if (Json.text(expected, "status").equals("Success")) {
            assertThat(TestServer.code(cluster.send(eviction))).isEqualTo(201);
        } else {
            var failure = cluster.failure(eviction).status().toJson();
            assertThat(failure.path("message")).isEqualTo(expected.path("message"));
            assertThat(failure.path("code").asInt()).isEqualTo(expected.path("code").asInt());
            assertThat(Json.at(failure, "details", "causes"))
                    .isEqualTo(Json.at(expected, "details", "causes"));
        }
        check(row, pod);
    }

    private void create(ObjectNode row, String pod) {
        cluster.post(
                PODS,
                """
                {"metadata":{"name":"%s","labels":{"app":"%s"},"finalizers":["x.example/stay"]},
                 "spec":{"containers":[{"name":"c","image":"i"}]}}
                """
                        .formatted(pod, pod));
        var created = cluster.get(PODS + "/" + pod);
        var status = Json.ensureObject(created, "status");
        status.put("phase", Json.text(row, "phase"));
        status.putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", row.path("ready").asBoolean() ? "True" : "False");
        cluster.put(PODS + "/" + pod + "/status", created);
        if (row.path("deleting").asBoolean(false)) {
            cluster.delete(PODS + "/" + pod);
        }
    }

    private void budget(ObjectNode row, String pod, String name) {
        var spec = Json.object();
        spec.put("minAvailable", 1).putObject("selector").putObject("matchLabels").put("app", pod);
        var policy = Json.text(row, "unhealthyPodEvictionPolicy");
        if (!policy.isEmpty()) {
            spec.put("unhealthyPodEvictionPolicy", policy);
        }
        var budget = Json.object();
        budget.putObject("metadata").put("name", name);
        budget.set("spec", spec);
        var created = cluster.post(BUDGETS, budget.toString());
        boolean old = row.path("statusIsOlderThanSpec").asBoolean(false);
        Json.ensureObject(created, "status")
                .put("observedGeneration", old ? 0 : 1)
                .put("expectedPods", 3)
                .put("currentHealthy", row.path("currentHealthy").asInt())
                .put("desiredHealthy", row.path("desiredHealthy").asInt())
                .put("disruptionsAllowed", row.path("disruptionsAllowed").asInt());
        cluster.put(BUDGETS + "/" + name + "/status", created);
    }

    private void check(ObjectNode row, String pod) {
        var result = Json.ensureObject(row, "result");
        var after = cluster.get(PODS + "/" + pod);
        assertThat(!Json.text(after, "metadata", "deletionTimestamp").isEmpty())
                .isEqualTo(result.path("podDeleted").asBoolean());
        var condition =
                Json.objectsAt(after, "status", "conditions").stream()
                        .filter(each -> Json.text(each, "type").equals("DisruptionTarget"))
                        .map(each ->
                                List.of(
                                        Json.text(each, "type"),
                                        Json.text(each, "status"),
                                        Json.text(each, "reason"),
                                        Json.text(each, "message")))
                        .findFirst()
                        .orElse(List.of());
        assertThat(condition)
                .isEqualTo(
                        result.path("podCondition")
                                .valueStream()
                                .map(each -> each.asString(""))
                                .toList());
        for (int i = 0; i < row.path("budgets").asInt(); i++) {
            var name = i == 0 ? "b" : "b" + i;
            var budget = cluster.get(BUDGETS + "/" + name);
            if (result.has("disruptionsAllowedAfter")) {
                assertThat(Json.at(budget, "status", "disruptionsAllowed").asInt())
                        .isEqualTo(result.path("disruptionsAllowedAfter").asInt());
                assertThat(Json.at(budget, "status", "disruptedPods").has(pod))
                        .isEqualTo(result.path("inDisruptedPods").asBoolean());
            }
            cluster.delete(BUDGETS + "/" + name);
        }
    }
}
