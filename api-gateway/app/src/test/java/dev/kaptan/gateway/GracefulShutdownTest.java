package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.testing.Polling;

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

/** Tests how clients experience a gateway's shutdown. */
@Timeout(600)
class GracefulShutdownTest {

    private static final String SLOW = "/api/v1/namespaces/default/pods/slow";
    private static final int WRITES = 30;

    /** Gives in-flight requests more time than any test takes. */
    private static final String LONG_TIMEOUT = "--kaptan.gateway.shutdown.timeout=1h";

    @TempDir Path folder;

    private Path folder(String name) throws IOException {
        return Files.createDirectory(folder.resolve(name));
    }

    /** Runs writers and watchers over both HTTP versions while one of two gateways stops. */
    @Test
    void clientsFailOverToAnotherGateway() throws Exception {
        try (var store = new InMemoryKeyValueStore(Clock.systemUTC());
                var stopping = TestGateway.on(store, folder("going"), LONG_TIMEOUT);
                var staying = TestGateway.on(store, folder("staying"));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                checkFailover(stopping, List.of(stopping, staying), threads);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private static void checkFailover(
            TestGateway stopping, List<TestGateway> gateways, ExecutorService threads)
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
        stopping.close();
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

    private TestGateway slowGateway(CountDownLatch received, CountDownLatch release, String... more)
            throws IOException {
        var engine = new ScriptedEngine();
        engine.on(
                SLOW,
                request -> {
                    received.countDown();
                    try {
                        release.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return ScriptedEngine.text("late");
                });
        return TestGateway.start(folder("slow"), config -> engine, more);
    }

    private static CompletableFuture<HttpResponse<String>> send(
            TestGateway gateway, Version version) {
        var request = gateway.request(SLOW).version(version).build();
        return gateway.admin().sendAsync(request, BodyHandlers.ofString());
    }

    @Test
    void anInFlightRequestCompletesWhileNewConnectionsAreRefused() throws Exception {
        var received = new CountDownLatch(2);
        var release = new CountDownLatch(1);
        try (var gateway = slowGateway(received, release, LONG_TIMEOUT)) {
            var old = send(gateway, Version.HTTP_1_1);
            var current = send(gateway, Version.HTTP_2);
            received.await();
            var stopped = CompletableFuture.runAsync(gateway::close);
            awaitConnectionRefused(gateway);
            assertThat(stopped).isNotDone();
            release.countDown();
            assertThat(old.get().body()).isEqualTo("late");
            assertThat(old.get().headers().allValues("Connection")).containsExactly("close");
            assertThat(current.get().body()).isEqualTo("late");
            stopped.get();
        }
    }

    private static void awaitConnectionRefused(TestGateway gateway) throws Exception {
        Polling.await("a refused connection")
                .until(() -> {
                    try (var client = gateway.admin()) {
                        gateway.get(client, "/readyz");
                        return false;
                    } catch (IOException e) {
                        // Otherwise the kernel accepted the connection, but the gateway did not.
                        return e instanceof ConnectException;
                    }
                });
    }

    @Test
    void aRequestThatTakesTooLongIsAborted() throws Exception {
        var received = new CountDownLatch(1);
        var never = new CountDownLatch(1);
        var gateway = slowGateway(received, never, "--kaptan.gateway.shutdown.timeout=100ms");
        var request = send(gateway, Version.HTTP_2);
        received.await();
        gateway.close();
        assertThatThrownBy(request::get).hasCauseInstanceOf(IOException.class);
    }

    /** The delay is one hour, so the test interrupts it. */
    @Test
    void readinessFailsBeforeAnythingElseChanges() throws Exception {
        try (var store = new InMemoryKeyValueStore(Clock.systemUTC());
                var gateway =
                        TestGateway.on(
                                store,
                                folder("delayed"),
                                "--kaptan.gateway.shutdown.delay-duration=1h")) {
            assertThat(gateway.get(gateway.admin(), "/readyz").statusCode()).isEqualTo(200);
            var stopping = Thread.ofPlatform().start(gateway::close);
            var ready =
                    Polling.await("not ready")
                            .until(
                                    () -> gateway.get(gateway.admin(), "/readyz"),
                                    response -> response.statusCode() != 200);
            assertThat(ready.body())
                    .contains("[+]etcd ok\n", "[-]shutdown failed: process is shutting down\n");
            assertThat(gateway.get(gateway.admin(), "/livez").statusCode()).isEqualTo(200);
            assertThat(gateway.get(gateway.admin(), "/api/v1/nodes").statusCode()).isEqualTo(200);
            stopping.interrupt();
            stopping.join();
        }
    }

    /**
     * Idle clients may keep their connections open indefinitely, which would block the shutdown.
     */
    @Test
    void shutdownDoesNotWaitForIdleClients() throws Exception {
        var gateway = slowGateway(new CountDownLatch(1), new CountDownLatch(1), LONG_TIMEOUT);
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
