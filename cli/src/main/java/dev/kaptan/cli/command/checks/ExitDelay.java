package dev.kaptan.cli.command.checks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lets a command end its work after a signal: until it is closed, the JVM's exit waits. */
final class ExitDelay implements AutoCloseable {

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Thread hook;

    /**
     * @param onSignal asks the command to stop
     */
    ExitDelay(Duration timeout, Runnable onSignal) {
        hook =
                new Thread(() -> {
                    onSignal.run();
                    ended.completeOnTimeout(false, timeout.toSeconds(), TimeUnit.SECONDS).join();
                });
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        ended.complete(true);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running.
        }
    }
}
