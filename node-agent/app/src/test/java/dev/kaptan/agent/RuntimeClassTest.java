package dev.kaptan.agent;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.Eventually;
import dev.kaptan.agent.testing.TestApiServer;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** What users see of a Pod whose RuntimeClass is missing, and then there. */
class RuntimeClassTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private static final String CLASS =
            """
            apiVersion: node.k8s.io/v1
            kind: RuntimeClass
            metadata: {name: gvisor}
            handler: runsc
            """;

    @Test
    void tellsOfAMissingClassAndStartsThePodOnceItIsThere(@TempDir Path directory)
            throws Exception {
        var runtime =
                new InMemoryContainerRuntime(Clock.systemUTC(), spec -> SimulatedBehavior.runsForever())
                        .withImage("busybox:1.36");
        try (var api = new TestApiServer();
                var agent =
                        AgentUnderTest.start(
                                api, directory.resolve("data"), new TestPki(directory), runtime)) {
            assertThat(agent.url("/")).isNotEmpty();
            AgentUnderTest.giveAddresses(api);
            // No Pod is admitted without its class, but the class may go before the Pod has a node.
            api.create(CLASS);
            api.create(apart());
            api.client.runtimeClasses().withName("gvisor").delete();
            api.create(
                    """
                    apiVersion: v1
                    kind: Binding
                    metadata: {name: apart}
                    target: {apiVersion: v1, kind: Node, name: %s}
                    """
                            .formatted(AgentUnderTest.NODE));
            Eventually.isTrue(
                    SOON,
                    () ->
                            api.messages("FailedCreatePodSandBox")
                                    .contains(
                                            "Failed to create pod sandbox:"
                                                    + " runtimeclass.node.k8s.io \"gvisor\" not"
                                                    + " found"));
            assertThat(runtime.sandboxes()).isEmpty();
            api.create(CLASS);
            Eventually.isTrue(
                    SOON, () -> "Running".equals(api.pod("apart").getStatus().getPhase()));
        }
    }

    private static Pod apart() {
        return new PodBuilder(bound("apart", "busybox:1.36"))
                .editSpec()
                .withNodeName(null)
                .withRuntimeClassName("gvisor")
                .endSpec()
                .build();
    }
}
