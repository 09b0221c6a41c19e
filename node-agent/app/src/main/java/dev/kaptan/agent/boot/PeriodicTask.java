package dev.kaptan.agent.boot;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/**
 * Looks at something until the agent stops. A look that fails does not end it.
 *
 * @param what names it in the log
 * @param pause between two looks
 */
record PeriodicTask(String what, Duration pause, Runnable look) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

    @Override
    public void run() {
        try {
            while (true) {
                lookOnce();
                Thread.sleep(pause);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void lookOnce() {
        try {
            look.run();
        } catch (ContainerRuntimeException away) {
            LOG.debug("no look at {}: {}", what, away.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("no look at {}", what, e);
        }
    }
}
