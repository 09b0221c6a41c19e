package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

class ProgramTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final byte[] MORE_THAN_A_PIPE_HOLDS = "line\n".repeat(100_000).getBytes(UTF_8);

    @Test
    void capturesOutputAndExitCode() {
        var program = Program.of("sh", "-c", "echo one; echo two >&2; exit 3");

        assertThat(program.run()).isEqualTo(new ProcessResult(3, List.of("one", "two")));
        assertThat(program.discardErrors().run().lines()).containsExactly("one");
        assertThat(Program.of("/no/such/program").run().exitCode()).isEqualTo(127);
    }

    @Test
    void passesMoreThanAPipeHoldsInBothDirections() {
        assertThat(Program.of("cat").input(MORE_THAN_A_PIPE_HOLDS).run().lines()).hasSize(100_000);
    }

    /** None of them reads its input, and the second one has closed its output. */
    @ParameterizedTest
    @ValueSource(strings = {"exec sleep 300", "exec sleep 300 >&- 2>&-"})
    void aProgramThatHangsTimesOut(String script) {
        var result =
                Program.of("sh", "-c", script)
                        .input(MORE_THAN_A_PIPE_HOLDS)
                        .timeout(Duration.ofSeconds(1))
                        .run();

        assertThat(result).isEqualTo(new ProcessResult(124, List.of("sh timed out after 1s")));
    }

    /** Otherwise cluster shutdown could wait minutes for a download. */
    @Test
    void anInterruptTerminatesTheProgram() throws Exception {
        var pid = new CompletableFuture<String>();
        var program = Program.of("sh", "-c", "echo $$; exec sleep 300").onLine(pid::complete);
        var thread = Thread.ofPlatform().start(program::run);
        var process = ProcessHandle.of(Long.parseLong(pid.get())).orElseThrow();

        thread.interrupt();

        assertThat(thread.join(TIMEOUT)).isTrue();
        Polling.await("the end of the program", TIMEOUT).until(() -> !process.isAlive());
    }
}
