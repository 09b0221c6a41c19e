package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Tests Ingresses in two namespaces that claim the same host. */
@EnabledOnOs(OS.LINUX)
@ResourceLock(AgentUnderTest.NODE)
class IngressConflictTest {

    @Test
    void theNewerIngressGetsAWarning(@TempDir Path directory) throws Exception {
        var runtime =
                new InMemoryContainerRuntime(Clock.systemUTC(), ContainerScript.runningForever());
        try (var api = new TestApiServer()) {
            api.create(
                    new IngressClassBuilder()
                            .withNewMetadata()
                            .withName("c")
                            .endMetadata()
                            .withNewSpec()
                            .withController("kaptan.dev/ingress")
                            .endSpec()
                            .build());
            claimHost(api, "first");
            claimHost(api, "second");
            try (var _ =
                    AgentUnderTest.start(
                            api,
                            directory.resolve("data"),
                            new TestPki(directory),
                            runtime,
                            "--kaptan.agent.service-proxy.enabled=true",
                            "--kaptan.agent.service-proxy.in-container=true")) {
                Polling.await(Duration.ofMinutes(2)).until(() -> !conflicts(api).isEmpty());
            }
            assertThat(conflicts(api))
                    .singleElement()
                    .satisfies(event -> {
                        assertThat(event.getInvolvedObject().getNamespace()).isEqualTo("second");
                        assertThat(event.getType()).isEqualTo("Warning");
                        assertThat(event.getMessage()).contains("shop.example");
                    });
        }
    }

    private static List<Event> conflicts(TestApiServer api) {
        return api.client
                .v1()
                .events()
                .inAnyNamespace()
                .withField("reason", "HostConflict")
                .list()
                .getItems();
    }

    private static void claimHost(TestApiServer api, String namespace) {
        api.create(
                new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build());
        api.create(
                new IngressBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("shop")
                        .endMetadata()
                        .withNewSpec()
                        .withIngressClassName("c")
                        .addNewRule()
                        .withHost("shop.example")
                        .endRule()
                        .endSpec()
                        .build());
    }
}
