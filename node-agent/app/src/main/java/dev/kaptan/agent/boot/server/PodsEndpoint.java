package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodListBuilder;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;

/** Serves {@code /pods} and {@code /runningpods/}: the node's desired Pods and its running Pods. */
@RestController
final class PodsEndpoint {
    private final NodePodSource pods;
    private final RuntimePodCache view;

    PodsEndpoint(NodePodSource pods, RuntimePodCache view) {
        this.pods = pods;
        this.view = view;
    }

    @GetMapping(
            value = {"/pods", "/pods/"},
            produces = MediaType.APPLICATION_JSON_VALUE)
    String bound() {
        return list(pods.all());
    }

    @GetMapping(
            value = {"/runningpods", "/runningpods/"},
            produces = MediaType.APPLICATION_JSON_VALUE)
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
