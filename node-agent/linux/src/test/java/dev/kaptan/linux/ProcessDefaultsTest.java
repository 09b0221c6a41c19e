package dev.kaptan.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@EnabledOnOs(OS.LINUX)
class ProcessDefaultsTest {

    private static final String SHELL =
            """
            umask 077; ulimit -S -f 100000; ulimit -S -t 5000; ulimit -S -s 2048
            trap '' HUP INT TERM TSTP USR1
            exec "$@"
            """;

    /** Starts a daemon after its working directory was deleted, and then an ordinary child. */
    public static void main(String[] args) throws IOException, InterruptedException {
        ProcessDefaults.apply();
        Files.delete(Path.of("").toAbsolutePath());
        var script = "umask; ulimit -f; ulimit -t; ulimit -s; pwd; grep SigIgn /proc/self/status";
        var daemon =
                new ProcessBuilder("sh", "-c", script)
                        .directory(ProcessDefaults.workingDirectory());
        ProcessDefaults.start(daemon.inheritIO()).waitFor();
        new ProcessBuilder("sh", "-c", "kill -HUP $$; echo survives")
                .directory(daemon.directory())
                .inheritIO()
                .start()
                .waitFor();
    }

    @Test
    void aDaemonInheritsNothingFromTheShell(@TempDir Path directory) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                SHELL,
                                "sh",
                                java,
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                getClass().getName())
                        .directory(Files.createDirectory(directory.resolve("work")).toFile())
                        .redirectErrorStream(true)
                        .start();

        // The last four digits are the signals up to 16, and SIGTSTP is in the one before.
        assertThat(new String(process.getInputStream().readAllBytes()))
                .containsPattern(
                        "0022\nunlimited\nunlimited\n8192\n/\nSigIgn:\t\\w{11}00000\nsurvives\n");
    }
}
