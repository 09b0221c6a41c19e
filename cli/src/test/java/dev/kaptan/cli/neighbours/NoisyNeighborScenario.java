package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tests that the canary is still served alongside each kind of noisy neighbor. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NoisyNeighborScenario {

    static final String JSON = "application/json";

    private static final String MERGE = "application/merge-patch+json";
    private static final String MAPS = "/api/v1/namespaces/loud/configmaps";
    private static final String PODS = "/api/v1/namespaces/loud/pods";
    private static final String LARGE = "x".repeat(900_000);

    static final long SEED = Long.getLong("kaptan.neighbours.seed", 13);

    /** The number of fuzzed objects that exist at the same time. */
    private static final int FUZZED_BATCH_SIZE = 200;

    private MultiTenantCluster tenantCluster;
    private NoisyTenant noisy;
    private CanaryClient canary;

    abstract MultiTenantCluster start() throws Exception;

    final NoisyTenant noisy() {
        return noisy;
    }

    final CanaryClient canary() {
        return canary;
    }

    @BeforeAll
    final void startAll() throws Exception {
        tenantCluster = start();
        noisy = new NoisyTenant(tenantCluster.server(), tenantCluster.kubeconfig());
        canary = new CanaryClient(tenantCluster);
        canary.awaitHealthyRound();
    }

    @AfterAll
    final void stopAll() throws Exception {
        try (var last = tenantCluster;
                var third = noisy;
                var second = canary) {
            assertThat(last).isNotNull();
        }
    }

    @AfterEach
    final void cleanUp() throws Exception {
        noisy.closeAbandoned();
        noisy.send("DELETE", MAPS, JSON, "");
    }

    private static String map(String name, String data) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"d\":\"" + data + "\"}}";
    }

    /** Runs a task concurrently, with the count multiplied by the scale factor. */
    private <T> java.util.List<T> runScaled(int each, NoisyTenant.IndexedTask<T> work)
            throws Exception {
        return NoisyTenant.runConcurrently(each * tenantCluster.scaleFactor(), work);
    }

    @Test
    void idleWatches() throws Exception {
        runScaled(200, i -> noisy.openAndAbandon("GET " + MAPS + "?watch=1", "\r\n"));
        canary.awaitHealthyRound();
    }

    @Test
    void bodiesThatNeverEnd() throws Exception {
        String begun = "Content-Type: application/json\r\nContent-Length: 1000000\r\n\r\n{";
        runScaled(100, i -> noisy.openAndAbandon("POST " + MAPS, begun + " ".repeat(10_000)));
        canary.awaitHealthyRound();
    }

    @Test
    void readersThatNeverRead() throws Exception {
        NoisyTenant.runConcurrently(10, i -> noisy.create(MAPS, map("unread-" + i, LARGE)));
        runScaled(5, i -> noisy.openAndAbandon("GET " + MAPS, "\r\n"));
        runScaled(5, i -> noisy.openAndAbandon("GET " + MAPS, "Accept: application/yaml\r\n\r\n"));
        canary.awaitHealthyRound();
    }

    @Test
    void watchersThatStopReadingWhileLargeObjectsChange() throws Exception {
        noisy.create(MAPS, map("changing", ""));
        NoisyTenant.runConcurrently(
                10, i -> noisy.openAndAbandon("GET " + MAPS + "?watch=1", "\r\n"));
        var codes =
                runScaled(
                        15,
                        i -> {
                            String patch = "{\"data\":{\"d\":\"" + i + LARGE + "\"}}";
                            return noisy.send("PATCH", MAPS + "/changing", MERGE, patch).code();
                        });
        // A request that cannot win against the concurrent writers within a minute gets an error,
        // as upstream.
        assertThat(codes).contains(200).allMatch(code -> code < 500 || code == 504);
        canary.awaitHealthyRound();
    }

    @Test
    void patchesAndBodiesThatGrowOrNest() throws Exception {
        noisy.create(MAPS, map("patched", "x".repeat(1_000)));
        var copies = new ArrayList<String>();
        copies.add("{\"op\":\"add\",\"path\":\"/data/a\",\"value\":\"" + "x".repeat(999) + "\"}");
        for (int i = 0; i < 60; i++) {
            copies.add("{\"op\":\"copy\",\"from\":\"/data\",\"path\":\"/data/c" + i + "\"}");
        }
        String json = "[" + String.join(",", copies) + "]";
        String nested = "{\"metadata\":" + "[".repeat(1_000_000) + "]".repeat(1_000_000) + "}";
        var responses = new ArrayList<NoisyTenant.Response>();
        for (int i = 0; i < 2 * tenantCluster.scaleFactor(); i++) {
            responses.add(
                    noisy.send("PATCH", MAPS + "/patched", "application/json-patch+json", json));
            responses.add(noisy.create(MAPS, nested));
            responses.add(noisy.send("PATCH", MAPS + "/patched", MERGE, nested));
            responses.add(noisy.create(MAPS, map("large", "x".repeat(3_200_000))));
        }
        assertThat(responses).allMatch(each -> each.code() >= 400 && each.code() < 500);
        canary.awaitHealthyRound();
    }

    @Test
    void namesInPaths() throws Exception {
        var objects = new PathInjectionObjects(noisy);
        try {
            objects.create();
            canary.awaitHealthyRound();
            objects.assertReported();
        } finally {
            objects.delete();
        }
    }

    @Test
    void largeGeneratedDocuments() throws Exception {
        var documents = new LargeCrdSchemas(noisy);
        try {
            for (int i = 0; i < 4 * tenantCluster.scaleFactor(); i++) {
                documents.addCrd();
                documents.leaveUnread();
            }
            canary.awaitHealthyRound();
            documents.assertComplete();
        } finally {
            documents.delete();
        }
    }

    @Test
    void clientsThatBreakTls() throws Exception {
        runScaled(
                100, i -> noisy.openPlainAndAbandon(i % 2 == 0 ? "GET / HTTP/1.1\r\n\r\n" : "\26"));
        canary.awaitHealthyRound();
    }

    @Test
    void anEventFloodAndALabelStorm() throws Exception {
        String event =
                "{\"metadata\":{\"generateName\":\"e\"},\"reason\":\"R\",\"type\":\"Normal\","
                        + "\"involvedObject\":{\"namespace\":\"loud\",\"name\":\"x\"}}";
        var codes =
                runScaled(100, i -> noisy.create("/api/v1/namespaces/loud/events", event).code());
        assertThat(codes).allMatch(code -> code == 201 || code == 429);
        noisy.create(MAPS, map("stormy", ""));
        var patched =
                runScaled(
                        50,
                        i -> {
                            String patch = "{\"metadata\":{\"labels\":{\"l\":\"" + i + "\"}}}";
                            return noisy.send("PATCH", MAPS + "/stormy", MERGE, patch).code();
                        });
        assertThat(patched).contains(200).allMatch(code -> code < 500);
        canary.awaitHealthyRound();
    }

    @Test
    void aControllerInAHotLoop() throws Exception {
        String deployments = "/apis/apps/v1/namespaces/loud/deployments";
        noisy.create(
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
                            noisy.send("PATCH", deployments + "/hot", MERGE, patch);
                        } catch (Exception e) {
                            return;
                        }
                    }
                });
        try {
            canary.awaitHealthyRound();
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
        assertThat(noisy.create(PODS, box).code()).isEqualTo(201);
        noisy.await(PODS + "/box", "\"phase\":\"Running\"");
        String upgrade =
                "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                        + "Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n"
                        + "Sec-WebSocket-Protocol: v5.channel.k8s.io\r\n\r\n";
        String command = "/box/exec?command=sleep&command=999&stdin=1&stdout=1";
        for (int i = 0; i < 10; i++) {
            noisy.openAndAbandon("GET " + PODS + command, upgrade);
            noisy.openAndAbandon("GET " + PODS + "/box/log?follow=1", "\r\n");
        }
        canary.awaitHealthyRound();
        noisy.closeAbandoned();
        noisy.send("DELETE", PODS + "/box", JSON, "");
    }

    /**
     * Each object is accepted or rejected, never causes a server error, and does not block other
     * tenants.
     */
    @Test
    void fuzzedObjects() throws Exception {
        var odd = new ObjectFuzzer(SEED, noisy);
        try (var work = new BaselineWorkload(tenantCluster)) {
            work.runToCompletion("before");
            for (int round = 0; round < tenantCluster.scaleFactor(); round++) {
                var paths = odd.create(noisy, FUZZED_BATCH_SIZE);
                work.runToCompletion("beside-" + round);
                canary.awaitHealthyRound();
                for (var path : paths) {
                    noisy.send("DELETE", path, JSON, "");
                }
            }
        }
    }
}
