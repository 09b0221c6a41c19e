package dev.kaptan.scheduler.api;

import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

/** The Pod {@code default/a} in an API server. */
final class StoredPod {
    private final KubernetesClient client;

    /** Creates the Pod. */
    StoredPod(KubernetesClient client, @Nullable String nodeName) {
        this.client = client;
        client.resource(
                        new PodBuilder()
                                .withNewMetadata()
                                .withNamespace("default")
                                .withName("a")
                                .endMetadata()
                                .withNewSpec()
                                .withNodeName(nodeName)
                                .addNewContainer()
                                .withName("app")
                                .withImage("busybox:1.36")
                                .endContainer()
                                .endSpec()
                                .build())
                .create();
    }

    /** Fetches the Pod from the server. */
    Pod current() {
        return client.pods().inNamespace("default").withName("a").get();
    }

    /** Returns the current Pod in the scheduler's model. */
    CachedPod info() {
        return PodReader.read(current());
    }

    /** Returns the ID of a deleted Pod with the same name. */
    CachedPod deletedPodWithSameName() {
        var pod = info();
        return new CachedPod(
                new PodId("default", "a", "gone"),
                pod.labels(),
                null,
                0,
                true,
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    @Nullable PodCondition condition(String type) {
        return current().getStatus().getConditions().stream()
                .filter(condition -> type.equals(condition.getType()))
                .findFirst()
                .orElse(null);
    }
}
