package dev.kaptan.scheduler.api;

import dev.kaptan.api.engine.endpoints.loopback.LoopbackServer;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.Clock;

/** The real API server with one Pod, {@code default/a}. */
final class SinglePodApiServer implements AutoCloseable {
    final LoopbackServer server = new LoopbackServer(Clock.systemUTC());
    final KubernetesClient client =
            ApiConnection.open(
                    new Credentials.Explicit(server.url(), null, null, null, null), "test");

    SinglePodApiServer(@Nullable String nodeName) {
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

    /** As the server has it now. */
    Pod now() {
        return client.pods().inNamespace("default").withName("a").get();
    }

    /** As the scheduler reads it now. */
    PodInfo info() {
        return PodReader.read(now());
    }

    /** Another Pod of the same name, which is gone. */
    PodId namesake() {
        return new PodId("default", "a", "gone");
    }

    @Nullable PodCondition condition(String type) {
        return now().getStatus().getConditions().stream()
                .filter(condition -> type.equals(condition.getType()))
                .findFirst()
                .orElse(null);
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
