package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;
import static dev.kaptan.api.engine.TestServer.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tests how upstream's default FlowSchemas classify requests, and who may change them. */
class FlowRulesTest {

    private static final String SCHEMAS = "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/";

    private static final String TABLE =
            "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "admin, system:masters, DELETE /api/v1/nodes, exempt, exempt, ''",
        "eve, system:unauthenticated, GET /livez, probes, exempt, ''",
        "eve, system:unauthenticated, GET /livez/ping, global-default, global-default, eve",
        "eve, system:authenticated, GET /api/v1/pods, global-default, global-default, eve",
        "system:node:n, system:nodes, PATCH /api/v1/nodes/n/status, system-node-high, node-high,"
                + " system:node:n",
        "system:node:n, system:nodes, PUT"
            + " /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/n, system-node-high,"
            + " node-high, system:node:n",
        "system:node:n, system:nodes, GET /api/v1/pods, system-nodes, system, system:node:n",
        "system:kube-scheduler, system:authenticated,"
                + " GET /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/s,"
                + " system-leader-election, leader-election, system:kube-scheduler",
        "system:kube-scheduler, system:authenticated, GET /api/v1/namespaces/a/pods,"
                + " kube-scheduler, workload-high, a",
        "system:serviceaccount:kube-system:endpoint-controller, system:serviceaccounts,"
                + " PUT /api/v1/namespaces/a/endpoints/e, kube-system-service-accounts,"
                + " workload-high, a",
        "system:serviceaccount:kube-system:x, system:serviceaccounts, GET /api/v1/nodes,"
                + " kube-system-service-accounts, workload-high, ''",
        "system:serviceaccount:a:x, system:serviceaccounts, GET /api/v1/nodes, service-accounts,"
                + " workload-low, system:serviceaccount:a:x",
    })
    void classifiesRequestsByUpstreamsDefaults(
            String user, String group, String request, String schema, String level, String flow) {
        var line = request.split(" ");
        var info = RequestInfoFactory.parse(line[0], line[1], QueryParameters.NONE);
        var found = server.server.flowRules().classify(User.of(user, group), info);
        assertThat(found).isNotNull();
        assertThat(found.schema()).isEqualTo(schema);
        assertThat(found.schemaUid()).isNotEmpty();
        assertThat(found.level().name()).isEqualTo(level);
        assertThat(found.distinguisher()).isEqualTo(flow);
    }

    @Test
    void aRestartResetsDefaultsUnlessAnAdministratorOwnsThem() {
        var clock = Clock.systemUTC();
        var store = new InMemoryKeyValueStore(clock);
        var first = new TestServer(clock, store);
        var taken =
                """
                {"metadata": {"annotations": {"apf.kubernetes.io/autoupdate-spec": "false"}},
                 "spec": {"matchingPrecedence": 7000}}
                """;
        first.merge(SCHEMAS + "service-accounts", taken);
        assertThat(
                        first.failure(
                                call("PATCH", SCHEMAS + "catch-all", taken)
                                        .typed("application/merge-patch+json")))
                .hasMessageEndingWith("spec of 'catch-all' must equal the fixed value");
        first.merge(SCHEMAS + "global-default", "{\"spec\": {\"matchingPrecedence\": 7000}}");
        first.server.close();
        try (var second = new TestServer(clock, store)) {
            assertThat(precedence(second, "service-accounts")).isEqualTo(7000);
            assertThat(precedence(second, "catch-all")).isEqualTo(10000);
            assertThat(precedence(second, "global-default")).isEqualTo(9900);
        }
    }

    @Test
    @Timeout(60)
    @Tag("integration")
    void kubectlShowsWhetherALevelIsMissing() throws InterruptedException {
        Polling.await("all levels").until(() -> missingLevels().equals(Set.of("False")));
        server.post(
                SCHEMAS,
                """
                {"metadata": {"name": "lost"},
                 "spec": {"priorityLevelConfiguration": {"name": "nowhere"}}}
                """);
        ObjectNode condition = awaitCondition("lost", "NotFound");
        assertThat(condition.path("status").asString()).isEqualTo("True");
        assertThat(condition.path("message").asString())
                .isEqualTo(
                        "This FlowSchema references the PriorityLevelConfiguration object named"
                                + " \"nowhere\" but there is no such object");
        server.merge(
                SCHEMAS + "lost",
                "{\"spec\": {\"priorityLevelConfiguration\": {\"name\": \"exempt\"}}}");
        assertThat(awaitCondition("lost", "Found").path("message").asString())
                .endsWith("named \"exempt\" and it exists");
        server.delete(SCHEMAS + "lost");
    }

    /** The last column of {@code kubectl get flowschemas}. */
    private static Set<String> missingLevels() {
        var table = tree(server.send(call("GET", SCHEMAS, "").accepting(TABLE)));
        return table.path("rows")
                .valueStream()
                .map(row -> row.path("cells").path(5).asString())
                .collect(Collectors.toSet());
    }

    private static ObjectNode awaitCondition(String schema, String reason) {
        return Polling.await(reason)
                .until(
                        () ->
                                Json.objectsAt(server.get(SCHEMAS + schema), "status", "conditions")
                                        .stream()
                                        .filter(each ->
                                                each.path("reason").asString().equals(reason))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static int precedence(TestServer server, String schema) {
        return server.get(SCHEMAS + schema).path("spec").path("matchingPrecedence").asInt();
    }
}
