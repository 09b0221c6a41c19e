package dev.kaptan.service;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Actions that stop the parts of a service. Thread-safe. */
public final class Cleanups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanups.class);

    private final Deque<AutoCloseable> actions = new ConcurrentLinkedDeque<>();

    /** Adds a resource to close, and returns it. */
    public <T extends AutoCloseable> T own(T resource) {
        actions.push(resource);
        return resource;
    }

    public void add(AutoCloseable action) {
        actions.push(action);
    }

    /**
     * Runs each action once, the latest first. An exception is logged, and an error is thrown at
     * the end; neither stops another action.
     */
    @Override
    public void close() {
        Error error = null;
        for (var action = actions.poll(); action != null; action = actions.poll()) {
            try {
                action.close();
            } catch (Exception e) {
                LOG.warn("Failed to stop a part of a service", e);
            } catch (Error e) {
                error = error == null ? e : error;
            }
        }
        if (error != null) {
            throw error;
        }
    }
}
