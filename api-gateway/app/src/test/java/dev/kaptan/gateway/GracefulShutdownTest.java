package dev.kaptan.gateway;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** What clients notice of a gateway that stops. */
@Timeout(600)
class GracefulShutdownTest {

    private static final String SLOW = "/api/v1/namespaces/default/pods/slow";
    private static final int WRITES = 30;

    /** Running requests get more time than any test has. */
    private static final String PATIENT = "--kaptan.gateway.shutdown.timeout=1h";

    @TempDir Path folder;

    private Path folder(String name) throws IOException {
        return Files.createDirectory(folder.resolve(name));
    }

    /** Writers and watchers of both protocols, while one of two gateways stops. */
    @Test
    void clientsMoveOnToAnotherGateway() throws Exception {
        try (var store = new InMemoryKeyValueStore(Clock.systemUTC());
                var going = TestGateway.on(store, folder("going"), PATIENT);
                var staying = TestGateway.on(store, folder("staying"));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                clientsMove(going, List.of(going, staying), threads);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private static void clientsMove(
            TestGateway going, List<TestGateway> gateways, ExecutorService threads)
            throws Exception {
        var writers =
                List.of(
                        new FailoverWriter(gateways, Version.HTTP_2, "a"),
                        new FailoverWriter(gateways, Version.HTTP_2, "b"),
                        new FailoverWriter(gateways, Version.HTTP_1_1, "c"));
        var seen = new ArrayList<Future<List<String>>>();
        for (var version : Version.values()) {
            var watcher = new FailoverWatcher(gateways, version);
            seen.add(threads.submit(watcher::watchToTheEnd));
            watcher.awaitFirst();
        }
        var written = new ArrayList<Future<List<String>>>();
        for (var writer : writers) {
            written.add(threads.submit(writer::write));
            writer.await(WRITES);
        }
        going.close();
        var names = new ArrayList<String>();
        for (int i = 0; i < writers.size(); i++) {
            writers.get(i).await(writers.get(i).count() + WRITES);
            writers.get(i).finish();
            names.addAll(written.get(i).get());
        }
        new FailoverWriter(gateways, Version.HTTP_2, FailoverWatcher.END).writeOnce();
        for (var each : seen) {
            assertThat(each.get()).containsExactlyInAnyOrderElementsOf(names);
        }
    }

    private TestGateway slow(CountDownLatch asked, CountDownLatch answer, String... more)
            throws IOException {
        var engine = new ScriptedEngine();
        engine.on(
                SLOW,
                request -> {
                    asked.countDown();
                    try {
                        answer.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return ScriptedEngine.text("late");
                });
        return TestGateway.start(folder("slow"), config -> engine, more);
    }

    private static CompletableFuture<HttpResponse<String>> ask(
            TestGateway gateway, Version version) {
        var request = gateway.request(SLOW).version(version).build();
        return gateway.admin().sendAsync(request, BodyHandlers.ofString());
    }

    @Test
    void aRunningRequestIsAnsweredWhileNobodyElseGetsIn() throws Exception {
        var asked = new CountDownLatch(2);
        var answer = new CountDownLatch(1);
        try (var gateway = slow(asked, answer, PATIENT)) {
            var old = ask(gateway, Version.HTTP_1_1);
            var current = ask(gateway, Version.HTTP_2);
            asked.await();
            var stopped = CompletableFuture.runAsync(gateway::close);
            awaitRefusal(gateway);
            assertThat(stopped).isNotDone();
            answer.countDown();
            assertThat(old.get().body()).isEqualTo("late");
            assertThat(old.get().headers().allValues("Connection")).containsExactly("close");
            assertThat(current.get().body()).isEqualTo("late");
            stopped.get();
        }
    }

    private static void awaitRefusal(TestGateway gateway) throws Exception {
        while (true) {
            try (var client = gateway.admin()) {
                gateway.get(client, "/readyz");
            } catch (ConnectException refused) {
                return;
            } catch (IOException tooLate) {
                // The kernel had taken the connection, the gateway had not.
            }
            Thread.sleep(10);
        }
    }

    @Test
    void aRequestThatTakesTooLongIsCutOff() throws Exception {
        var asked = new CountDownLatch(1);
        var never = new CountDownLatch(1);
        var gateway = slow(asked, never, "--kaptan.gateway.shutdown.timeout=100ms");
        var request = ask(gateway, Version.HTTP_2);
        asked.await();
        gateway.close();
        assertThatThrownBy(request::get).hasCauseInstanceOf(IOException.class);
    }

    /** The delay would take an hour; the test ends it. */
    @Test
    void balancersHearOfItBeforeAnythingElseChanges() throws Exception {
        try (var store = new InMemoryKeyValueStore(Clock.systemUTC());
                var gateway =
                        TestGateway.on(
                                store,
                                folder("delayed"),
                                "--kaptan.gateway.shutdown.delay-duration=1h")) {
            assertThat(gateway.get(gateway.admin(), "/readyz").statusCode()).isEqualTo(200);
            var stopping = Thread.ofPlatform().start(gateway::close);
            var ready = gateway.get(gateway.admin(), "/readyz");
            while (ready.statusCode() == 200) {
                Thread.sleep(10);
                ready = gateway.get(gateway.admin(), "/readyz");
            }
            assertThat(ready.body())
                    .contains("[+]etcd ok\n", "[-]shutdown failed: process is shutting down\n");
            assertThat(gateway.get(gateway.admin(), "/livez").statusCode()).isEqualTo(200);
            assertThat(gateway.get(gateway.admin(), "/api/v1/nodes").statusCode()).isEqualTo(200);
            stopping.interrupt();
            stopping.join();
        }
    }

    /** Their connections are as long open as they like, and so would be the gateway. */
    @Test
    void nobodyWaitsForIdleClients() throws Exception {
        var gateway = slow(new CountDownLatch(1), new CountDownLatch(1), PATIENT);
        var clients = new ArrayList<HttpClient>();
        for (var version : Version.values()) {
            var client = gateway.admin();
            clients.add(client);
            var request = gateway.request("/readyz").version(version).build();
            assertThat(client.send(request, BodyHandlers.ofString()).version()).isEqualTo(version);
        }
        gateway.close();
        clients.forEach(HttpClient::close);
    }
}
