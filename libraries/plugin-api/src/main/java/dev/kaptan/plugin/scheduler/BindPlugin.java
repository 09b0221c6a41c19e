package dev.kaptan.plugin.scheduler;

/**
 * Binds a Pod to its Node, like upstream's {@code Bind}. Added plugins are called in order until
 * one binds the Pod. If none does, an extender or the default binder does.
 */
@FunctionalInterface
public non-sealed interface BindPlugin extends SchedulerPlugin {

    /**
     * Creates the Pod's {@code binding} subresource, and blocks until the API server has accepted
     * it.
     *
     * @return true if the Pod is bound; false to leave it to the next plugin
     * @throws RuntimeException to fail the attempt
     */
    boolean bind(PodInfo pod, String nodeName);
}
