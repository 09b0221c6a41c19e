package dev.kaptan.agent;

import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** Tests a Pod whose RuntimeClass is missing at first and is created later. */
@ResourceLock(AgentUnderTest.NODE)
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
    @Tag("integration")
    void reportsAMissingClassAndStartsThePodOnceItExists(@TempDir Path directory) throws Exception {
        var runtime =
                new InMemoryContainerRuntime(
                                Clock.systemUTC(), spec -> SimulatedBehavior.runsForever())
                        .withImage("busybox:1.36");
        try (var api = new TestApiServer();
                var agent =
                        AgentUnderTest.start(
                                api, directory.resolve("data"), new TestPki(directory), runtime)) {
            assertThat(agent.url("/")).isNotEmpty();
            AgentUnderTest.assignPodCidr(api);
            // Admission requires the RuntimeClass, but it may be deleted before the Pod is
            // scheduled.
            api.create(CLASS);
            api.create(podWithRuntimeClass());
            api.client.runtimeClasses().withName("gvisor").delete();
            api.create(
                    """
                    apiVersion: v1
                    kind: Binding
                    metadata: {name: apart}
                    target: {apiVersion: v1, kind: Node, name: %s}
                    """
                            .formatted(AgentUnderTest.NODE));
            Polling.await(SOON)
                    .until(() ->
                            api.messages("FailedCreatePodSandBox")
                                    .contains(
                                            "Failed to create pod sandbox:"
                                                    + " runtimeclass.node.k8s.io \"gvisor\" not"
                                                    + " found"));
            assertThat(runtime.sandboxes()).isEmpty();
            api.create(CLASS);
            Polling.await(SOON)
                    .until(() -> "Running".equals(api.pod("apart").getStatus().getPhase()));
        }
    }

    private static Pod podWithRuntimeClass() {
        return new PodBuilder(bound("apart", "busybox:1.36"))
                .editSpec()
                .withNodeName(null)
                .withRuntimeClassName("gvisor")
                .endSpec()
                .build();
    }
}
