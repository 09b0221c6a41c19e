package dev.kaptan.agent.assembly;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/**
 * Runs a task periodically until shutdown, even after failures.
 *
 * @param name the task's name in the log
 * @param interval the delay between two runs
 */
record PeriodicTask(String name, Duration interval, Runnable task) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

    @Override
    public void run() {
        try {
            while (true) {
                runOnce();
                Thread.sleep(interval);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void runOnce() {
        try {
            task.run();
        } catch (ContainerRuntimeException unavailable) {
            LOG.debug("Failed to sync {}: {}", name, unavailable.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("Failed to sync {}", name, e);
        }
    }
}
