package dev.kaptan.agent.server;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodListBuilder;

import java.util.List;

/** Serves {@code /pods} and {@code /runningpods/}: the node's desired Pods and its running Pods. */
final class PodsEndpoint {
    private final NodePodSource pods;
    private final RuntimePodCache view;

    PodsEndpoint(NodePodSource pods, RuntimePodCache view) {
        this.pods = pods;
        this.view = view;
    }

    String bound() {
        return list(pods.all());
    }

    String running() {
        return list(
                pods.all().stream()
                        .filter(pod -> view.of(pod.getMetadata().getUid()).runsAnything())
                        .toList());
    }

    private static String list(List<Pod> items) {
        return ModelSerialization.SHARED.asJson(new PodListBuilder().withItems(items).build());
    }
}
