package dev.kaptan.agent.server;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.lookup.ContainerLookup;
import dev.kaptan.agent.lookup.ContainerLookup.ResolvedContainer;
import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.worker.RuntimePodCache;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;

/** Resolves the container that a request refers to. */
final class ContainerResolver {
    private final NodePodSource pods;
    private final RuntimePodCache view;
    private final Duration timeout;

    /**
     * @param timeout how long a request waits for the Pod and runtime caches to sync after startup
     */
    ContainerResolver(NodePodSource pods, RuntimePodCache view, Duration timeout) {
        this.pods = pods;
        this.view = view;
        this.timeout = timeout;
    }

    ResolvedContainer running(String namespace, String name, String container) {
        return lookup(namespace, name).running(container);
    }

    /** Returns the ID of a Pod's running sandbox. */
    String sandbox(String namespace, String name) {
        var sandbox = view.of(pod(namespace, name).getMetadata().getUid()).latestSandbox();
        if (sandbox == null || !sandbox.running()) {
            throw PodOrContainerLookupException.notFound(
                    "failed to find sandboxes for pod %s/%s".formatted(namespace, name));
        }
        return sandbox.id();
    }

    ResolvedContainer forLogs(String namespace, String name, String container, boolean previous) {
        return lookup(namespace, name).forLogs(container, previous);
    }

    private ContainerLookup lookup(String namespace, String name) {
        var pod = pod(namespace, name);
        return new ContainerLookup(pod, view.of(pod.getMetadata().getUid()));
    }

    private Pod pod(String namespace, String name) {
        awaitInitialSync();
        var pod = pods.pod(namespace, name);
        if (pod == null) {
            throw PodOrContainerLookupException.notFound(
                    "pod does not exist: %s/%s".formatted(namespace, name));
        }
        return pod;
    }

    private void awaitInitialSync() {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            if (!pods.awaitSync(timeout)
                    || !view.awaitFirstRelist(Duration.ofNanos(end - System.nanoTime()))) {
                throw PodOrContainerLookupException.unavailable(
                        "the node agent has just started and does not know its containers yet");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw PodOrContainerLookupException.unavailable("the node agent is stopping");
        }
    }
}
