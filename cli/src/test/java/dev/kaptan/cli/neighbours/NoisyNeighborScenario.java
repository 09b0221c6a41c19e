package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** The canary is served beside every one of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NoisyNeighborScenario {

    static final String JSON = "application/json";

    private static final String MERGE = "application/merge-patch+json";
    private static final String MAPS = "/api/v1/namespaces/loud/configmaps";
    private static final String PODS = "/api/v1/namespaces/loud/pods";
    private static final String LARGE = "x".repeat(900_000);

    static final long SEED = Long.getLong("kaptan.neighbours.seed", 13);

    /** Objects that are there at once, beside each other. */
    private static final int ODD_AT_A_TIME = 200;

    private MultiTenantCluster neighbourhood;
    private NoisyTenant loud;
    private CanaryClient canary;

    abstract MultiTenantCluster start() throws Exception;

    final NoisyTenant loud() {
        return loud;
    }

    final CanaryClient canary() {
        return canary;
    }

    @BeforeAll
    final void startAll() throws Exception {
        neighbourhood = start();
        loud = new NoisyTenant(neighbourhood.server(), neighbourhood.kubeconfig());
        canary = new CanaryClient(neighbourhood);
        canary.sings();
    }

    @AfterAll
    final void stopAll() throws Exception {
        try (var last = neighbourhood;
                var third = loud;
                var second = canary) {
            assertThat(last).isNotNull();
        }
    }

    @AfterEach
    final void leaveNothing() throws Exception {
        loud.leaveNothing();
        loud.send("DELETE", MAPS, JSON, "");
    }

    private static String map(String name, String data) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"d\":\"" + data + "\"}}";
    }

    /** Does something for each member of the crowd, several at once. */
    private <T> java.util.List<T> crowd(int each, NoisyTenant.IndexedTask<T> work) throws Exception {
        return NoisyTenant.many(each * neighbourhood.crowd(), work);
    }

    @Test
    void idleWatches() throws Exception {
        crowd(200, i -> loud.leave("GET " + MAPS + "?watch=1", "\r\n"));
        canary.sings();
    }

    @Test
    void bodiesThatNeverEnd() throws Exception {
        String begun = "Content-Type: application/json\r\nContent-Length: 1000000\r\n\r\n{";
        crowd(100, i -> loud.leave("POST " + MAPS, begun + " ".repeat(10_000)));
        canary.sings();
    }

    @Test
    void readersThatNeverRead() throws Exception {
        NoisyTenant.many(10, i -> loud.create(MAPS, map("unread-" + i, LARGE)));
        crowd(5, i -> loud.leave("GET " + MAPS, "\r\n"));
        crowd(5, i -> loud.leave("GET " + MAPS, "Accept: application/yaml\r\n\r\n"));
        canary.sings();
    }

    @Test
    void watchersThatStopReadingWhileLargeObjectsChange() throws Exception {
        loud.create(MAPS, map("changing", ""));
        NoisyTenant.many(10, i -> loud.leave("GET " + MAPS + "?watch=1", "\r\n"));
        var codes =
                crowd(
                        15,
                        i -> {
                            String patch = "{\"data\":{\"d\":\"" + i + LARGE + "\"}}";
                            return loud.send("PATCH", MAPS + "/changing", MERGE, patch).code();
                        });
        // Who never comes in between the others within a minute is told so, as upstream does.
        assertThat(codes).contains(200).allMatch(code -> code < 500 || code == 504);
        canary.sings();
    }

    @Test
    void patchesAndBodiesThatGrowOrNest() throws Exception {
        loud.create(MAPS, map("patched", "x".repeat(1_000)));
        var copies = new ArrayList<String>();
        copies.add("{\"op\":\"add\",\"path\":\"/data/a\",\"value\":\"" + "x".repeat(999) + "\"}");
        for (int i = 0; i < 60; i++) {
            copies.add("{\"op\":\"copy\",\"from\":\"/data\",\"path\":\"/data/c" + i + "\"}");
        }
        String json = "[" + String.join(",", copies) + "]";
        String nested = "{\"metadata\":" + "[".repeat(1_000_000) + "]".repeat(1_000_000) + "}";
        var answers = new ArrayList<NoisyTenant.Response>();
        for (int i = 0; i < 2 * neighbourhood.crowd(); i++) {
            answers.add(loud.send("PATCH", MAPS + "/patched", "application/json-patch+json", json));
            answers.add(loud.create(MAPS, nested));
            answers.add(loud.send("PATCH", MAPS + "/patched", MERGE, nested));
            answers.add(loud.create(MAPS, map("large", "x".repeat(3_200_000))));
        }
        assertThat(answers).allMatch(each -> each.code() >= 400 && each.code() < 500);
        canary.sings();
    }

    @Test
    void namesInPaths() throws Exception {
        var objects = new PathInjectionObjects(loud);
        try {
            objects.create();
            canary.sings();
            objects.assertReported();
        } finally {
            objects.delete();
        }
    }

    @Test
    void largeGeneratedDocuments() throws Exception {
        var documents = new LargeCrdSchemas(loud);
        try {
            for (int i = 0; i < 4 * neighbourhood.crowd(); i++) {
                documents.define();
                documents.leaveUnread();
            }
            canary.sings();
            documents.assertComplete();
        } finally {
            documents.delete();
        }
    }

    @Test
    void clientsThatBreakTls() throws Exception {
        crowd(100, i -> loud.leavePlain(i % 2 == 0 ? "GET / HTTP/1.1\r\n\r\n" : "\26"));
        canary.sings();
    }

    @Test
    void aFloodOfEventsAndAStormOfLabels() throws Exception {
        String event =
                "{\"metadata\":{\"generateName\":\"e\"},\"reason\":\"R\",\"type\":\"Normal\","
                        + "\"involvedObject\":{\"namespace\":\"loud\",\"name\":\"x\"}}";
        var codes = crowd(100, i -> loud.create("/api/v1/namespaces/loud/events", event).code());
        assertThat(codes).allMatch(code -> code == 201 || code == 429);
        loud.create(MAPS, map("stormy", ""));
        var patched =
                crowd(
                        50,
                        i -> {
                            String patch = "{\"metadata\":{\"labels\":{\"l\":\"" + i + "\"}}}";
                            return loud.send("PATCH", MAPS + "/stormy", MERGE, patch).code();
                        });
        assertThat(patched).contains(200).allMatch(code -> code < 500);
        canary.sings();
    }

    @Test
    void aControllerInAHotLoop() throws Exception {
        String deployments = "/apis/apps/v1/namespaces/loud/deployments";
        loud.create(
                deployments,
                """
                {"metadata": {"name": "hot"}, "spec": {"replicas": 0,
                  "selector": {"matchLabels": {"app": "hot"}},
                  "template": {"metadata": {"labels": {"app": "hot"}}, "spec": {
                    "containers": [{"name": "c", "image": "busybox:1.36"}]}}}}
                """);
        var ended = new AtomicBoolean();
        var loop =
                Thread.startVirtualThread(() -> {
                    for (int i = 0; !ended.get(); i++) {
                        String patch = "{\"metadata\":{\"annotations\":{\"i\":\"" + i + "\"}}}";
                        try {
                            loud.send("PATCH", deployments + "/hot", MERGE, patch);
                        } catch (Exception e) {
                            return;
                        }
                    }
                });
        try {
            canary.sings();
        } finally {
            ended.set(true);
            loop.join();
        }
    }

    @Test
    void commandsAndLogsThatNeverEnd() throws Exception {
        String box =
                """
                {"metadata": {"name": "box"}, "spec": {"terminationGracePeriodSeconds": 0,
                  "containers": [{"name": "c", "image": "busybox:1.36", "args": ["sleep", "9999"]}]}}
                """;
        assertThat(loud.create(PODS, box).code()).isEqualTo(201);
        loud.await(PODS + "/box", "\"phase\":\"Running\"");
        String upgrade =
                "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                        + "Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n"
                        + "Sec-WebSocket-Protocol: v5.channel.k8s.io\r\n\r\n";
        String command = "/box/exec?command=sleep&command=999&stdin=1&stdout=1";
        for (int i = 0; i < 10; i++) {
            loud.leave("GET " + PODS + command, upgrade);
            loud.leave("GET " + PODS + "/box/log?follow=1", "\r\n");
        }
        canary.sings();
        loud.leaveNothing();
        loud.send("DELETE", PODS + "/box", JSON, "");
    }

    /** Accepted or refused, but never a fault of the server; and nothing stops for the others. */
    @Test
    void oddObjects() throws Exception {
        var odd = new ObjectFuzzer(SEED, loud);
        try (var work = new BaselineWorkload(neighbourhood)) {
            work.isDone("before");
            for (int round = 0; round < neighbourhood.crowd(); round++) {
                var paths = odd.create(loud, ODD_AT_A_TIME);
                work.isDone("beside-" + round);
                canary.sings();
                for (var path : paths) {
                    loud.send("DELETE", path, JSON, "");
                }
            }
        }
    }
}
