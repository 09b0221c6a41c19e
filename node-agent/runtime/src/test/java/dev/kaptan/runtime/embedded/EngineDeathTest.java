package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.RuntimeFailure;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An engine that ends by itself. Its programs are scripts, so that no test needs root. */
class EngineDeathTest {

    private static final Duration LONGEST = Duration.ofMinutes(2);

    /** Listens where containerd would, beside its configuration. */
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

    private ScriptedPrograms programs;
    private EmbeddedEngine engine;
    private EngineProcess process;

    @BeforeEach
    void writePrograms() throws IOException {
        assumeThat(System.getProperty("os.name")).isEqualTo("Linux");
        var settings = EngineSettings.of(directory.resolve("engine"), List.of("node-1"));
        programs = ScriptedPrograms.in(settings.programs());
        engine = new EmbeddedEngine(settings);
        process = new EngineProcess(new EngineFiles(settings.directory()));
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
        try (var keeper = EngineKeeper.start(engine, step -> {}, Duration.ofMillis(100))) {
            keeper.awaitFirstAttempt();
            var first = process.find().orElseThrow();
            first.destroyForcibly();
            first.onExit().get();

            var deadline = System.nanoTime() + LONGEST.toNanos();
            while (!engine.isRunning() && System.nanoTime() < deadline) {
                Thread.sleep(20);
            }
            assertThat(engine.isRunning()).isTrue();
            assertThat(process.find()).isPresent().get().isNotEqualTo(first);
        }
    }

    @Test
    void saysInOneLineWhyItDoesNotStart() throws Exception {
        programs.write(
                "containerd", "echo starting; echo 'containerd: no cgroup mount found'; exit 1");
        assertThatThrownBy(() -> engine.start(step -> {}))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessage("containerd does not start: containerd: no cgroup mount found");
        assertThat(process.find()).isEmpty();
    }
}
