package dev.kaptan.plugin.scheduler;

import dev.kaptan.plugin.cache.Lister;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.List;

/**
 * The scheduler's services for one plugin, like upstream's {@code framework.Handle}. Thread-safe.
 * The scheduler implements this interface, and later releases may add methods.
 */
public interface Handle {

    /** Returns the client of {@code system:kube-scheduler}. The scheduler closes it. */
    KubernetesClient client();

    /** Returns the complete Pods, for the fields that {@link PodInfo} omits. */
    Lister<Pod> pods();

    /** Returns the complete Nodes, for the fields that {@link NodeInfo} omits. */
    Lister<Node> nodes();

    /** Returns the Pods that currently wait for this plugin's permit, in no particular order. */
    List<WaitingPod> waitingPods();
}
