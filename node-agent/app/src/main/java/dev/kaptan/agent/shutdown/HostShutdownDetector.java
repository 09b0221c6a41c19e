package dev.kaptan.agent.shutdown;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Detects whether the whole host is shutting down, rather than only this process. */
@FunctionalInterface
public interface HostShutdownDetector {
    boolean isShuttingDown();

    /**
     * Returns whether this process is exiting, as opposed to the agent restarting within it for new
     * certificates. An exiting JVM rejects new shutdown hooks.
     */
    static boolean byProcess() {
        var hook = new Thread(() -> {});
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            Runtime.getRuntime().removeShutdownHook(hook);
            return false;
        } catch (IllegalStateException ending) {
            return true;
        }
    }

    /**
     * Queries systemd, which reports {@code stopping} once a shutdown begins. Always false on a
     * host without systemd.
     */
    static boolean bySystemd() {
        try {
            var process =
                    new ProcessBuilder("systemctl", "is-system-running")
                            .redirectErrorStream(true)
                            .start();
            try {
                if (!process.waitFor(2, TimeUnit.SECONDS)) {
                    return false;
                }
                var output = process.getInputStream().readAllBytes();
                return new String(output, StandardCharsets.UTF_8).strip().equals("stopping");
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException noSystemd) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
