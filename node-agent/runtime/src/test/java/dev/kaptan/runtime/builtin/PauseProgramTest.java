package dev.kaptan.runtime.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

class PauseProgramTest {

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void waitsUntilItIsSignaled(String signal, @TempDir Path directory) throws Exception {
        Process process = ProgramLauncher.start(BuiltInImage.PAUSE, "pause", directory);
        Polling.await("it waits for signals", Duration.ofSeconds(30))
                .until(() -> isSleeping(process));
        new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).start().waitFor();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("it ends").isTrue();
        assertThat(process.exitValue()).isZero();
    }

    /**
     * The program sets up its signals before it sleeps; an earlier signal would kill it
     * immediately.
     */
    private static boolean isSleeping(Process process) {
        try {
            var status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
            return status.startsWith("Name:\tprogram\n") && status.contains("State:\tS ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void isSmall() {
        assertThat(BuiltInImage.PAUSE.executable("amd64", "pause")).hasSizeLessThan(300);
    }
}
