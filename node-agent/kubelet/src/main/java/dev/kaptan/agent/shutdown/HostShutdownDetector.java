package dev.kaptan.agent.shutdown;

import dev.kaptan.service.Program;

import java.time.Duration;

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
        return Program.of("systemctl", "is-system-running")
                .timeout(Duration.ofSeconds(2))
                .run()
                .lines()
                .contains("stopping");
    }
}
