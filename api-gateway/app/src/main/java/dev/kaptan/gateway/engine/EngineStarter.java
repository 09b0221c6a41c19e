package dev.kaptan.gateway.engine;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.identity.ForeignStoreException;
import dev.kaptan.helpers.time.Backoff;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Starts the API engine in the background and retries while the store is unreachable, so that the
 * gateway and the store can start in any order.
 */
public final class EngineStarter implements Supplier<ApiServer>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EngineStarter.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(50);
    private static final Duration MAX_BACKOFF = Duration.ofMillis(500);

    private volatile ApiServer current =
            new StartingApiServer("the store has not been contacted yet");
    private volatile boolean closed;
    private final CountDownLatch attempted = new CountDownLatch(1);

    /** The last logged failure, so that repetitions are not logged. */
    private String lastLogged = "";

    private final IntFunction<ApiServer> engine;
    private Thread starting = Thread.currentThread();

    /**
     * Creates a starter that serves a placeholder until {@link #start} succeeds.
     *
     * @param engine creates the engine, given the server's port
     */
    public EngineStarter(IntFunction<ApiServer> engine) {
        this.engine = engine;
    }

    /** Returns the engine, or a placeholder until it has started. */
    @Override
    public ApiServer get() {
        return current;
    }

    /** Returns whether the real engine is serving. */
    public boolean isRunning() {
        return !(current instanceof StartingApiServer);
    }

    /** Waits until the engine has started or has failed to for the first time. */
    public void awaitFirstAttempt(Duration atMost) throws InterruptedException {
        var unused = attempted.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts the engine in the background. Call it only once. */
    public synchronized void start(int port) {
        starting = Thread.ofVirtual().name("engine-start").start(() -> startWithRetries(port));
    }

    private void startWithRetries(int port) {
        try {
            for (var pause = INITIAL_BACKOFF;
                    !closed && !tryStart(port);
                    pause = Backoff.doubled(pause, MAX_BACKOFF)) {
                Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean tryStart(int port) {
        try {
            var server = engine.apply(port);
            synchronized (this) {
                if (closed) {
                    server.close();
                } else {
                    current = server;
                }
            }
            return true;
        } catch (StoreException e) {
            log.debug("The store is not reachable yet", e);
            current = new StartingApiServer("the store is not reachable: " + e.getMessage());
        } catch (ForeignStoreException e) {
            refuse(String.valueOf(e.getMessage()), true, null);
        } catch (RuntimeException e) {
            refuse("the engine cannot start: " + e.getMessage(), false, e);
        } finally {
            attempted.countDown();
        }
        return false;
    }

    /** Serves the reason in place of the engine, and logs it unless it repeats. */
    private void refuse(String reason, boolean foreignStore, @Nullable Throwable cause) {
        if (!reason.equals(lastLogged)) {
            log.error("Not serving, because {}", reason, cause);
            lastLogged = reason;
        }
        current = new StartingApiServer(reason, foreignStore);
    }

    /**
     * Announces the shutdown to the engine. An engine that finishes starting later is closed at
     * once.
     */
    public synchronized void announceShutdown() {
        closed = true;
        current.announceShutdown();
    }

    /** Ends all watches as if they had timed out. */
    public void endWatches() {
        current.endWatches();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (starting != Thread.currentThread()) {
            starting.interrupt();
        }
        attempted.countDown();
        current.close();
    }
}
