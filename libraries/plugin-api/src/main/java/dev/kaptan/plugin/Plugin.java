package dev.kaptan.plugin;

import java.time.Duration;

/**
 * An extension of a cluster. A plugin implements at least one of the subinterfaces, and may
 * implement several. It runs inside the control plane's process and must be thread-safe.
 *
 * <p>A call that throws, or that exceeds the {@link #timeout}, fails the request, the scheduling
 * attempt or the reconciliation that it belongs to, with a message that names the plugin.
 *
 * <p>Calls run on threads that the cluster creates, so they see no thread-local state of a caller.
 */
public interface Plugin {

    /**
     * Returns the name under which the plugin is disabled and appears in messages. It is constant,
     * and differs from the names of all other plugins, including the built-in ones. The default is
     * the class name without its package and enclosing classes.
     */
    default String name() {
        Class<?> type = getClass();
        return type.isAnonymousClass()
                ? type.getName().substring(type.getName().lastIndexOf('.') + 1)
                : type.getSimpleName();
    }

    /**
     * Returns how long one call may take before it fails and its thread is interrupted. It is
     * positive and constant. The default is 10 seconds, as for an admission webhook.
     */
    default Duration timeout() {
        return Duration.ofSeconds(10);
    }
}
