package dev.kaptan.agent.shutdown;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Tells whether the whole machine goes down, or only this process. */
@FunctionalInterface
public interface HostShutdownDetector {
    boolean goesDown();

    /**
     * Whether this process ends, rather than the agent alone, which begins again in it for new
     * certificates. The JVM takes no hooks any more once it ends.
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
     * Asks systemd, which says {@code stopping} from the moment that a shutdown begins. A machine
     * without it never seems to go down.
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
                var said = process.getInputStream().readAllBytes();
                return new String(said, StandardCharsets.UTF_8).strip().equals("stopping");
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException noSystemd) {
            return false;
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
