package dev.kaptan.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;

/** Tests the node status that a restarted agent reports. */
@ResourceLock(AgentUnderTest.NODE)
class NodeReportTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String LONG_AGO = "2020-01-01T00:00:00Z";

    /** {@code ./kaptan up} waits for it, and the next regular report is five minutes away. */
    @Test
    void retriesARejectedStatusUpdateImmediately(@TempDir Path directory) throws Exception {
        var pki = new TestPki(directory);
        var runtime = newRuntime();
        try (var api = new TestApiServer()) {
            try (var first = AgentUnderTest.start(api, directory.resolve("data"), pki, runtime)) {
                Polling.await(SOON).until(() -> AgentUnderTest.node(api), Objects::nonNull);
                assertThat(first.url("/")).isNotEmpty();
            }
            api.updateStatus(reportedLongAgo(AgentUnderTest.node(api)));
            api.failNext("PUT", "/status", 500);
            api.failNext("PUT", "/status", 500);
            try (var second = AgentUnderTest.start(api, directory.resolve("data"), pki, runtime)) {
                Polling.await(SOON).until(() -> !heartbeat(api).equals(LONG_AGO));
                assertThat(api.pendingInjectedErrors()).isZero();
                assertThat(second.url("/")).isNotEmpty();
            }
        }
    }

    @Test
    void afterARebootNoSandboxFailsForLackOfThePodCidr(@TempDir Path directory) throws Exception {
        var pki = new TestPki(directory);
        var data = directory.resolve("data");
        try (var api = new TestApiServer()) {
            try (var _ = AgentUnderTest.start(api, data, pki, newRuntime())) {
                AgentUnderTest.assignPodCidr(api);
            }
            api.client
                    .resource(
                            new PodBuilder()
                                    .withNewMetadata()
                                    .withName("web")
                                    .withNamespace("default")
                                    .endMetadata()
                                    .withNewSpec()
                                    .withNodeName(AgentUnderTest.NODE)
                                    .addNewContainer()
                                    .withName("web")
                                    .withImage("web:1")
                                    .endContainer()
                                    .endSpec()
                                    .build())
                    .create();
            for (int i = 0; i < 4; i++) {
                api.failNext(
                        "GET", "/nodes/" + AgentUnderTest.NODE, 403); // the Pods are known first
            }

            try (var _ = AgentUnderTest.start(api, data, pki, newRuntime())) {
                var reasons =
                        Polling.await(SOON)
                                .until(
                                        () ->
                                                api
                                                        .client
                                                        .v1()
                                                        .events()
                                                        .inNamespace("default")
                                                        .list()
                                                        .getItems()
                                                        .stream()
                                                        .map(Event::getReason)
                                                        .toList(),
                                        all -> all.contains("Started"));

                assertThat(reasons).doesNotContain("FailedCreatePodSandBox");
            }
        }
    }

    private static InMemoryContainerRuntime newRuntime() {
        return new InMemoryContainerRuntime(
                Clock.systemUTC(), spec -> SimulatedBehavior.runsForever());
    }

    private static Node reportedLongAgo(Node node) {
        return new NodeBuilder(node)
                .editStatus()
                .editMatchingCondition(each -> each.getType().equals("Ready"))
                .withLastHeartbeatTime(LONG_AGO)
                .endCondition()
                .endStatus()
                .build();
    }

    private static String heartbeat(TestApiServer api) {
        return AgentUnderTest.node(api).getStatus().getConditions().stream()
                .filter(each -> each.getType().equals("Ready"))
                .findFirst()
                .orElseThrow()
                .getLastHeartbeatTime();
    }
}
