package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Keeps an embedded engine running: starts it, tries again what failed, and starts it again when it
 * ends. Containers go on without their engine, but their output waits for it.
 */
public final class EngineSupervisor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EngineSupervisor.class);

    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(15);

    private final EmbeddedEngine engine;
    private final Consumer<String> progress;
    private final CountDownLatch tried = new CountDownLatch(1);
    private final Duration retry;
    private final Thread thread;
    private String lastFailure = "";

    private EngineSupervisor(EmbeddedEngine engine, Consumer<String> progress, Duration retry) {
        this.engine = engine;
        this.progress = progress;
        this.retry = retry;
        this.thread = Thread.ofVirtual().name("engine-keeper").unstarted(this::keep);
    }

    /**
     * Returns at once.
     *
     * @param progress is told of each step that takes long
     */
    public static EngineSupervisor start(EmbeddedEngine engine, Consumer<String> progress) {
        return start(engine, progress, RETRY);
    }

    /**
     * @param retry the pause after an attempt that failed
     */
    static EngineSupervisor start(EmbeddedEngine engine, Consumer<String> progress, Duration retry) {
        var keeper = new EngineSupervisor(engine, progress, retry);
        keeper.thread.start();
        return keeper;
    }

    private void keep() {
        try {
            while (true) {
                boolean runs = engine.isRunning() && tried.getCount() == 0 || start();
                tried.countDown();
                engine.rotateLog();
                Thread.sleep(runs ? LOOK : retry);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            tried.countDown();
        }
    }

    private boolean start() throws InterruptedException {
        if (tried.getCount() == 0 && lastFailure.isEmpty()) {
            LOG.warn("the container engine has ended: starting it again");
        }
        try {
            engine.start(this::tell);
            engine.tell("");
            lastFailure = "";
            return true;
        } catch (ContainerRuntimeException failure) {
            fail(String.valueOf(failure.getMessage()));
            return false;
        } catch (RuntimeException unexpected) {
            LOG.error("The container engine cannot be started", unexpected);
            fail(unexpected.toString());
            return false;
        }
    }

    private void tell(String step) {
        engine.tell(step);
        progress.accept(step);
    }

    /** The same failure is news once, not at every attempt. */
    private void fail(String message) {
        if (Thread.currentThread().isInterrupted()) {
            return; // closed: what an interrupt ended has not failed
        }
        engine.tell(message);
        if (!message.equals(lastFailure)) {
            LOG.warn("the container engine does not run: {}", message);
            lastFailure = message;
        }
    }

    /** Returns when the engine runs or the first attempt has failed. */
    public void awaitFirstAttempt() throws InterruptedException {
        tried.await();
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
