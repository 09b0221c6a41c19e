package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Tests an engine that exits unexpectedly. Its programs are scripts, so the tests do not need root.
 */
@Tag("integration")
class EngineCrashTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A script that listens on containerd's socket, next to its configuration. */
    private static final String LISTENER =
            """
            import java.net.*;
            import java.nio.channels.*;
            import java.nio.file.*;

            class Listener {
                public static void main(String[] args) throws Exception {
                    var socket = Path.of(args[1]).resolveSibling("c.sock");
                    var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                    server.bind(UnixDomainSocketAddress.of(socket));
                    while (true) {
                        server.accept().close();
                    }
                }
            }
            """;

    @TempDir private Path directory;

    private FakeEngineBinaries programs;
    private EmbeddedEngine engine;
    private ContainerdProcess process;

    @BeforeEach
    void writePrograms() throws IOException {
        assumeThat(System.getProperty("os.name")).isEqualTo("Linux");
        var settings = EngineSettings.of(directory.resolve("engine"), List.of("node-1"));
        programs = FakeEngineBinaries.in(settings.programs());
        engine = new EmbeddedEngine(settings);
        process = new ContainerdProcess(new EngineDirectoryLayout(settings.directory()));
    }

    @AfterEach
    void stop() {
        engine.stop();
    }

    @Test
    void isStartedAgainWhileItsPodsRun() throws Exception {
        var listener = Files.writeString(directory.resolve("Listener.java"), LISTENER);
        var java = Path.of(System.getProperty("java.home"), "bin/java");
        programs.write("containerd", "exec '%s' '%s' \"$@\"".formatted(java, listener));
        try (var reconciler =
                EngineSupervisor.start(
                        engine, () -> engine.start(step -> {}), Duration.ofMillis(100))) {
            reconciler.awaitFirstAttempt();
            var first = process.find().orElseThrow();
            first.destroyForcibly();
            first.onExit().get();

            Polling.await("the restart", TIMEOUT).until(engine::isRunning);
            assertThat(process.find()).isPresent().get().isNotEqualTo(first);
        }
    }

    @Test
    void reportsInOneLineWhyItDoesNotStart() throws Exception {
        programs.write(
                "containerd", "echo starting; echo 'containerd: no cgroup mount found'; exit 1");
        assertThatThrownBy(() -> engine.start(step -> {}))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessage("containerd does not start: containerd: no cgroup mount found");
        assertThat(process.find()).isEmpty();
    }
}
