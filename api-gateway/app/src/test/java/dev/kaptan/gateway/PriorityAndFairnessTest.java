package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Tests API Priority and Fairness over HTTP on a server with two seats. */
class PriorityAndFairnessTest {

    private static final String MAPS = "/api/v1/configmaps";
    private static final String[] TWO_SEATS = {
        "--kaptan.gateway.limits.max-requests-inflight=1",
        "--kaptan.gateway.limits.max-mutating-requests-inflight=1",
        "--kaptan.gateway.limits.request-timeout=10m"
    };

    private static final String SCHEMA =
            """
            metadata: {name: everybody, uid: schema-1}
            spec:
              priorityLevelConfiguration: {name: one}
              distinguisherMethod: {type: ByUser}
              rules:
              - subjects: [{kind: Group, group: {name: "*"}}]
                resourceRules:
                - {verbs: ["*"], apiGroups: ["*"], resources: ["*"], clusterScope: true, namespaces: ["*"]}
            """;

    private static final String QUEUE =
            "{type: Queue, queuing: {queues: 64, handSize: 6, queueLengthLimit: 50}}";

    @TempDir Path folder;

    private final ScriptedEngine engine = new ScriptedEngine();

    /** Each request needs a permit to complete, except those of the user {@code quiet}. */
    private final Semaphore served = new Semaphore(0);

    private final Semaphore arrived = new Semaphore(0);

    private TestGateway gateway(String limitResponse) throws IOException {
        var level =
                """
                metadata: {name: one, uid: level-1}
                spec:
                  type: Limited
                  limited: {nominalConcurrencyShares: 1, limitResponse: %s}
                """
                        .formatted(limitResponse);
        engine.flowRules =
                FlowControlRules.of(
                        List.of(Yaml.parseObject(SCHEMA.getBytes(StandardCharsets.UTF_8))),
                        List.of(Yaml.parseObject(level.getBytes(StandardCharsets.UTF_8))));
        engine.on(
                MAPS,
                request -> {
                    arrived.release();
                    if (!request.user().name().equals("quiet")) {
                        served.acquireUninterruptibly();
                    }
                    return ScriptedEngine.text("served");
                });
        return TestGateway.start(folder, config -> engine, TWO_SEATS);
    }

    private static CompletableFuture<HttpResponse<String>> send(
            TestGateway gateway, HttpClient client) {
        return client.sendAsync(gateway.request(MAPS).build(), BodyHandlers.ofString());
    }

    @Test
    void tellsClientsOverTheLimitToRetry() throws Exception {
        try (var gateway = gateway("{type: Reject}")) {
            var client = gateway.admin();
            var first = send(gateway, client);
            var second = send(gateway, client);
            arrived.acquire(2);
            var rejected = send(gateway, client).join();
            assertThat(rejected.statusCode()).isEqualTo(429);
            assertThat(rejected.headers().firstValue("Retry-After")).hasValue("1");
            assertThat(rejected.headers().map())
                    .containsEntry("x-kubernetes-pf-flowschema-uid", List.of("schema-1"))
                    .containsEntry("x-kubernetes-pf-prioritylevel-uid", List.of("level-1"));
            served.release(2);
            assertThat(List.of(first.join().body(), second.join().body())).containsOnly("served");
            assertThat(gateway.get(client, "/metrics").body())
                    .contains(
                            "apiserver_flowcontrol_rejected_requests_total{flow_schema=\"everybody\"");
        }
    }

    @Test
    void publishesTheSeatsOfAPriorityLevelBeforeItsFirstRequest() throws Exception {
        try (var gateway = gateway(QUEUE)) {
            assertThat(gateway.get(gateway.admin(), "/metrics").body())
                    .contains(
                            "apiserver_flowcontrol_nominal_limit_seats{priority_level=\"one\"}"
                                    + " 2.0");
        }
    }

    @Test
    void aLightClientIsServedBeforeTheBacklogOfAHeavyOne() throws Exception {
        try (var gateway = gateway(QUEUE)) {
            var loud = gateway.clientOf("CN=loud,O=system:masters");
            var quiet = gateway.clientOf("CN=quiet,O=system:masters");
            var many = new ArrayList<CompletableFuture<HttpResponse<String>>>();
            for (int i = 0; i < 40; i++) {
                many.add(send(gateway, loud));
            }
            arrived.acquire(2);
            awaitWaiting(gateway, 38);
            var one = send(gateway, quiet);
            awaitWaiting(gateway, 39);
            // The heavy client uses at most six queues, and the light client's queue is served in
            // turn with them.
            served.release(7);
            assertThat(one.get(30, TimeUnit.SECONDS).body()).isEqualTo("served");
            served.release(40);
            assertThat(many).allMatch(each -> each.join().statusCode() == 200);
        }
    }

    private static void awaitWaiting(TestGateway gateway, int requests) throws Exception {
        var line =
                "apiserver_flowcontrol_current_inqueue_requests{priority_level=\"one\"} "
                        + requests
                        + ".0";
        var admin = gateway.admin();
        Polling.await(line).until(() -> gateway.get(admin, "/metrics").body().contains(line));
    }

    @Test
    void anEstablishedWatchTakesNoSeat() throws Exception {
        try (var gateway = gateway("{type: Reject}")) {
            served.release(1);
            var client = gateway.admin();
            var open = new Semaphore(0);
            engine.on(
                    "/api/v1/secrets",
                    request ->
                            new ApiResponse.Watch(
                                    "application/json",
                                    sink -> {
                                        sink.flush();
                                        open.acquire();
                                    }));
            for (int i = 0; i < 3; i++) {
                var watch = gateway.request("/api/v1/secrets?watch=true").build();
                var response = client.send(watch, BodyHandlers.ofInputStream());
                assertThat(response.statusCode()).isEqualTo(200);
            }
            assertThat(send(gateway, client).join().statusCode()).isEqualTo(200);
            open.release(3);
        }
    }

    @Test
    void theDefaultRulesExemptAdministratorsAndLimitOthers() throws Exception {
        try (var gateway = TestGateway.start(folder, ApiServer::start)) {
            assertThat(level(gateway, gateway.admin())).isEqualTo("exempt");
            assertThat(level(gateway, gateway.clientOf("CN=alice"))).isEqualTo("global-default");
        }
    }

    private static String level(TestGateway gateway, HttpClient client) throws Exception {
        var uid =
                gateway.get(client, "/api/v1/namespaces")
                        .headers()
                        .firstValue("X-Kubernetes-PF-PriorityLevel-UID");
        var levels =
                gateway.get(
                        gateway.admin(),
                        "/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations");
        return Json.parse(levels.body())
                .path("items")
                .valueStream()
                .filter(each -> Json.text(each, "metadata", "uid").equals(uid.orElse("")))
                .map(each -> Json.text(each, "metadata", "name"))
                .findFirst()
                .orElse("none");
    }
}
