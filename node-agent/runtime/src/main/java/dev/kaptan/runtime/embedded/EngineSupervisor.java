package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Keeps an embedded engine running: starts it, retries failures, and restarts it when it exits.
 * Containers keep running without the engine, but their output blocks until it is back.
 */
public final class EngineSupervisor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EngineSupervisor.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(15);

    /** One attempt to start the engine. */
    interface StartAttempt {
        void run() throws InterruptedException;
    }

    private final EmbeddedEngine engine;
    private final StartAttempt attempt;
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final Duration retry;
    private final Thread thread;
    private String lastFailure = "";

    private EngineSupervisor(EmbeddedEngine engine, StartAttempt attempt, Duration retry) {
        this.engine = engine;
        this.attempt = attempt;
        this.retry = retry;
        this.thread = Thread.ofVirtual().name("engine-supervisor").unstarted(this::supervise);
    }

    /**
     * Starts supervising in the background.
     *
     * @param progress receives a message for each slow step
     */
    public static EngineSupervisor start(EmbeddedEngine engine, Consumer<String> progress) {
        Consumer<String> publish = engine::publishWaitReason;
        return start(engine, () -> engine.start(publish.andThen(progress)), RETRY);
    }

    /** Starts supervising with a custom start action and retry delay. */
    static EngineSupervisor start(EmbeddedEngine engine, StartAttempt attempt, Duration retry) {
        var supervisor = new EngineSupervisor(engine, attempt, retry);
        supervisor.thread.start();
        return supervisor;
    }

    private void supervise() {
        try {
            while (true) {
                boolean runs = engine.isRunning() && firstAttempt.getCount() == 0 || start();
                firstAttempt.countDown();
                engine.rotateLog();
                Thread.sleep(runs ? CHECK_INTERVAL : retry);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            firstAttempt.countDown();
        }
    }

    private boolean start() throws InterruptedException {
        if (firstAttempt.getCount() == 0 && lastFailure.isEmpty()) {
            LOG.warn("The container engine has exited: restarting it");
        }
        try {
            attempt.run();
            engine.publishWaitReason("");
            lastFailure = "";
            return true;
        } catch (ContainerRuntimeException failure) {
            reportFailure(String.valueOf(failure.getMessage()));
            return false;
        } catch (RuntimeException unexpected) {
            LOG.error("The container engine cannot be started", unexpected);
            reportFailure(unexpected.toString());
            return false;
        }
    }

    /**
     * Publishes why the engine failed to start, and logs the reason unless it is the same as last
     * time.
     */
    private void reportFailure(String message) {
        if (Thread.currentThread().isInterrupted()) {
            return; // closed: an interrupted attempt is not a failure
        }
        engine.publishWaitReason(message);
        if (!message.equals(lastFailure)) {
            LOG.warn("The container engine is not running: {}", message);
            lastFailure = message;
        }
    }

    /** Waits until the engine is running or the first attempt has failed. */
    public void awaitFirstAttempt() throws InterruptedException {
        firstAttempt.await();
    }

    /** Stops supervising; the engine keeps running. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
