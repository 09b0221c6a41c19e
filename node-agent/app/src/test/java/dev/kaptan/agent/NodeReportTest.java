package dev.kaptan.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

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
            api.create(
                    """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: web}
                    spec: {nodeName: %s, containers: [{name: web, image: "web:1"}]}
                    """
                            .formatted(AgentUnderTest.NODE));

            try (var _ = AgentUnderTest.start(api, data, pki, withSlowNetwork(newRuntime()))) {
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

    /** Takes the Pod CIDR only after three seconds, or once a sandbox has failed without it. */
    private static ContainerRuntime withSlowNetwork(ContainerRuntime runtime) {
        var tried = new CountDownLatch(1);
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().equals("updatePodCidr")) {
                        tried.await(3, TimeUnit.SECONDS);
                    }
                    try {
                        return method.invoke(runtime, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    } finally {
                        if (method.getName().equals("runSandbox")) {
                            tried.countDown();
                        }
                    }
                };
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        ContainerRuntime.class.getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        handler);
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
