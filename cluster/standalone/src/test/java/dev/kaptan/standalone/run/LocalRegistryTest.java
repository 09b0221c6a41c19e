package dev.kaptan.standalone.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.testing.TestApiServer;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

class LocalRegistryTest {

    @Test
    @Timeout(60)
    void theWaitEndsWithTheSecondPodThatCannotPull() {
        try (var server = new TestApiServer()) {
            server.client
                    .serviceAccounts()
                    .inNamespace("kube-system")
                    .resource(
                            new ServiceAccountBuilder()
                                    .withNewMetadata()
                                    .withName("default")
                                    .endMetadata()
                                    .build())
                    .create();
            var pods = server.client.pods().inNamespace("kube-system");
            for (var name : List.of("first", "second")) {
                var pod =
                        new PodBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .addToLabels("kaptan.dev/local-registry", "true")
                                .endMetadata()
                                .withNewSpec()
                                .addNewContainer()
                                .withName("c")
                                .withImage("i")
                                .endContainer()
                                .endSpec()
                                .withNewStatus()
                                .addNewContainerStatus()
                                .withName("c")
                                .withNewState()
                                .withNewWaiting(name + " has no route", "ErrImagePull")
                                .endState()
                                .endContainerStatus()
                                .endStatus()
                                .build();
                pods.resource(pod).create();
                pods.resource(pod).updateStatus();
            }

            assertThatThrownBy(() -> LocalRegistry.awaitReady(server.client))
                    .hasMessageContainingAll("registry:2", "second has no route");
            assertThat(pods.withName("first").get()).isNull();
        }
    }
}
