package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.docker.network.NetworkSettings;
import dev.kaptan.runtime.http.EngineAddress;
import dev.kaptan.runtime.http.StubEngine;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests when a cached inspection is reused between relists and when it is invalidated. */
class ContainerInspectorTest {

    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger inspected = new AtomicInteger();
    private volatile String listed = "running";
    private volatile String state = "running";
    private StubEngine engine;
    private ContainerInspector<String> inspections;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("s");
        engine = new StubEngine(socket, this::respond);
        var settings =
                new DockerSettings(
                        "node",
                        new EngineAddress("unix://" + socket),
                        new NetworkSettings.DefaultBridge(),
                        LogRotation.kubeletDefaults(),
                        Duration.ofSeconds(60),
                        1,
                        1);
        inspections =
                new ContainerInspector<>(
                        DockerEngineClient.at(settings, watchdog),
                        Map.of(RuntimeLabels.NODE, "node"),
                        found -> String.valueOf(found.getState().getStatus()));
    }

    @AfterEach
    void close() throws IOException {
        engine.close();
        watchdog.shutdownNow();
    }

    private void respond(InputStream in, OutputStream out) throws IOException {
        String request = StubEngine.head(in);
        String body;
        if (request.contains("/containers/json")) {
            body = "[{\"Id\": \"c1\", \"State\": \"%s\"}]".formatted(listed);
        } else if (request.startsWith("GET /version ")) {
            body = "{}";
        } else {
            inspected.incrementAndGet();
            body =
                    "{\"Id\": \"c1\", \"State\": {\"Status\": \"%s\"}, \"Config\": {\"Labels\": {\"%s\": \"node\"}}}"
                            .formatted(state, RuntimeLabels.NODE);
        }
        var head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: ";
        out.write((head + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void inspectsOnceForAStableState() {
        assertThat(inspections.list()).containsExactly("running");
        assertThat(inspections.list()).containsExactly("running");
        assertThat(inspected).hasValue(1);
    }

    @Test
    void inspectsAgainWhenTheListShowsAnotherState() {
        inspections.list();
        listed = "exited";
        state = "exited";
        assertThat(inspections.list()).containsExactly("exited");
    }

    /** moby sends the exit event before its list shows the exit. */
    @Test
    void inspectsAgainAfterAnEventThatTheListDoesNotShowYet() {
        inspections.list();
        state = "exited";
        inspections.invalidate("c1");
        assertThat(inspections.list()).containsExactly("exited");
        assertThat(inspected).hasValue(2);
    }

    @Test
    void oneInvalidationCausesOneInspection() {
        inspections.list();
        inspections.invalidate("c1");
        inspections.invalidate("a container of another node");
        inspections.list();
        inspections.list();
        assertThat(inspected).hasValue(2);
    }
}
