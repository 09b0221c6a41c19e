package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.docker.network.NetworkSettings;
import dev.kaptan.runtime.http.EngineAddress;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Tests usage queries to the engine when the agent cannot see the kernel's files. */
class DockerStatsProviderTest {

    private static final int CONTAINERS = 5;

    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
    private final CyclicBarrier together = new CyclicBarrier(CONTAINERS);

    @AfterEach
    void stopWatchdog() {
        watchdog.shutdownNow();
    }

    /**
     * The engine responds only after it has received all requests, and there is only one permit.
     */
    @Test
    void slowStatsCallsDoNotHoldAPermit() throws Exception {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.setExecutor(threads);
            server.start();
            var settings =
                    new DockerSettings(
                            "node",
                            new EngineAddress("tcp://127.0.0.1:" + server.getAddress().getPort()),
                            new NetworkSettings.DefaultBridge(),
                            LogRotation.kubeletDefaults(),
                            Duration.ofMinutes(2),
                            1,
                            1);
            var statsProvider =
                    new DockerStatsProvider(
                            DockerEngineClient.at(settings, watchdog),
                            CgroupStatsReader.ofHost(),
                            Clock.systemUTC());
            var requested = new ArrayList<Future<ContainerUsage>>();
            for (int i = 0; i < CONTAINERS; i++) {
                var id = "c" + i;
                requested.add(threads.submit(() -> statsProvider.of(id)));
            }
            for (var each : requested) {
                assertThat(each.get().memoryWorkingSetBytes()).isEqualTo(7);
            }
        } finally {
            server.stop(0);
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var body = "{}";
            if (path.endsWith("/json")) {
                body = "{\"Id\": \"c\", \"State\": {\"Running\": true, \"Pid\": 0}}";
            } else if (path.endsWith("/stats")) {
                awaitOthers();
                body = "{\"memory_stats\": {\"usage\": 7}}";
            }
            var bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private void awaitOthers() throws IOException {
        try {
            together.await(1, TimeUnit.MINUTES);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new IOException("the others were not asked for", e);
        }
    }
}
