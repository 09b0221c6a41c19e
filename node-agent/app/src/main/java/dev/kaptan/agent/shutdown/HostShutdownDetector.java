package dev.kaptan.agent.shutdown;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Detects whether the whole host is shutting down, rather than only this process. */
@FunctionalInterface
public interface HostShutdownDetector {
    boolean isShuttingDown();

    /**
     * Returns whether the JVM is exiting, rather than only restarting the agent to load new
     * certificates. Relies on the fact that an exiting JVM rejects new shutdown hooks.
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

    /** Returns whether systemd reports that the host is stopping. Always false without systemd. */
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
