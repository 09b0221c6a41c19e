package dev.kaptan.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

class ShutdownPropertiesTest {
    private static final ShutdownProperties EVERY_STOP =
            new ShutdownProperties(Duration.ofSeconds(9), Duration.ZERO, Map.of(), true);

    /** A process that prints the shutdown state before and during its exit. */
    static final class ShutdownProbeProcess {
        private ShutdownProbeProcess() {}

        public static void main(String[] args) {
            Runtime.getRuntime().addShutdownHook(new Thread(ShutdownProbeProcess::printState));
            printState();
        }

        private static void printState() {
            System.out.print(EVERY_STOP.shutdownDetector().isShuttingDown() + " ");
        }
    }

    /** An agent restarts within its process when its certificates are renewed. */
    @Test
    void onEveryStopAppliesOnlyToProcessExit() throws Exception {
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                ShutdownProbeProcess.class.getName())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output).isEqualTo("false true ");
    }
}
