package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.node.NetworkRulesCondition;
import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Tests an agent on a host that cannot install packet rules. */
@EnabledOnOs(OS.LINUX)
@Tag("nightly")
class MissingRulesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String POLICY =
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: isolate}
            spec: {podSelector: {matchLabels: {isolated: "true"}}}
            """;

    private static final String KUBECONFIG =
            """
            apiVersion: v1
            kind: Config
            current-context: test
            clusters: [{name: test, cluster: {server: "%s"}}]
            users: [{name: test, user: {}}]
            contexts: [{name: test, context: {cluster: test, user: test}}]
            """;

    private static final class FakeHostScript implements ContainerScript {
        private volatile boolean hasNft;
        private volatile boolean ownsTables = true;

        @Override
        public SimulatedBehavior behavior(ContainerSpec spec) {
            return SimulatedBehavior.runsForever();
        }

        @Override
        public ExecResult exec(Container container, List<String> command, byte[] stdin) {
            return hasNft && (command.contains("nft") || (ownsTables && command.contains("sh")))
                    ? new ExecResult(0, new byte[0], new byte[0])
                    : new ExecResult(127, new byte[0], "no such program".getBytes());
        }
    }

    @TempDir private Path directory;

    private final FakeHostScript host = new FakeHostScript();
    private final InMemoryContainerRuntime runtime =
            new InMemoryContainerRuntime(Clock.systemUTC(), host)
                    .withImage(BuiltInImage.PAUSE.reference());

    /**
     * @param podServer the API server from which the rules read the cluster's Pods
     */
    private AgentUnderTest start(TestApiServer api, String podServer) throws Exception {
        var kubeconfig =
                Files.writeString(directory.resolve("kubeconfig"), KUBECONFIG.formatted(podServer));
        return AgentUnderTest.start(
                api,
                directory.resolve("data"),
                new TestPki(directory),
                runtime,
                "--kaptan.agent.cluster-cidr=203.0.113.0/24", // no bridge of this host is in it
                "--kaptan.agent.service-proxy.enabled=true",
                "--kaptan.agent.service-proxy.in-container=true",
                "--kaptan.agent.service-proxy.kubeconfig=" + kubeconfig);
    }

    @Test
    void reportsTheFailureAndDelaysIsolatedPodsUntilRulesWork() throws Exception {
        try (var api = new TestApiServer();
                var agent = start(api, api.url())) {
            AgentUnderTest.assignPodCidr(api);
            createPolicy(api, agent);
            Polling.await(TIMEOUT)
                    .until(() -> String.valueOf(condition(api)).endsWith("no such program"));
            Polling.await(TIMEOUT).until(() -> !api.messages(NetworkRulesCondition.TYPE).isEmpty());

            api.create(labelled("open", "false"));
            assertIsolatedPodIsHeldBack(api);
            Polling.await(TIMEOUT).until(() -> isRunning(api, "open"));

            host.hasNft = true;
            Polling.await(TIMEOUT).until(() -> isRunning(api, "isolated"));
            agent.parts().reporter().wake();
            Polling.await(TIMEOUT).until(() -> condition(api) == null);
        }
    }

    /** The rules of Services are in place, but those of the policy need a list of Pods first. */
    @Test
    void aPodWaitsForTheRulesOfTheFirstPolicy() throws Exception {
        host.hasNft = true;
        try (var api = new TestApiServer();
                var agent = start(api, "http://127.0.0.1:1")) {
            AgentUnderTest.assignPodCidr(api);
            Polling.await(TIMEOUT).until(() -> condition(api) == null);
            createPolicy(api, agent);
            assertIsolatedPodIsHeldBack(api);
        }
    }

    @Test
    void aPodWaitsWhereAFirewallsReloadWouldLiftItsPolicy() throws Exception {
        host.hasNft = true;
        host.ownsTables = false;
        try (var api = new TestApiServer();
                var agent = start(api, api.url())) {
            AgentUnderTest.assignPodCidr(api);
            createPolicy(api, agent);
            assertIsolatedPodIsHeldBack(api);
            assertThat(api.messages("NetworkPolicyNotEnforced"))
                    .allMatch(each -> each.contains("reload"));
        }
    }

    @Test
    void aLaterPolicyThatCannotBeEnforcedStopsThePodsThatItSelects() throws Exception {
        try (var api = new TestApiServer();
                var agent = start(api, api.url())) {
            AgentUnderTest.assignPodCidr(api);
            api.create(labelled("open", "false"));
            api.create(labelled("isolated", "true"));
            Polling.await(TIMEOUT).until(() -> hasContainer("open") && hasContainer("isolated"));

            createPolicy(api, agent);

            Polling.await(TIMEOUT).until(() -> !hasContainer("isolated"));
            assertThat(hasContainer("open")).isTrue();
        }
    }

    private boolean hasContainer(String pod) {
        return runtime.containers().stream()
                .anyMatch(each ->
                        each.pod().name().equals(pod)
                                && each.state() instanceof ContainerState.Running);
    }

    private static void createPolicy(TestApiServer api, AgentUnderTest agent)
            throws InterruptedException {
        api.create(POLICY);
        var cache = agent.bean(SharedInformers.class).of(NetworkPolicy.class).store();
        Polling.await(TIMEOUT).until(() -> cache.size() == 1);
    }

    private void assertIsolatedPodIsHeldBack(TestApiServer api) throws InterruptedException {
        api.create(labelled("isolated", "true"));
        Polling.await(TIMEOUT)
                .until(() ->
                        isRunning(api, "isolated")
                                || !api.messages("NetworkPolicyNotEnforced").isEmpty());
        assertThat(runtime.containers()).noneMatch(each -> each.pod().name().equals("isolated"));
    }

    private static Pod labelled(String name, String isolated) {
        var pod = TestPods.bound(name, "app:1");
        pod.getMetadata().setLabels(Map.of("isolated", isolated));
        return pod;
    }

    private static boolean isRunning(TestApiServer api, String pod) {
        return "Running".equals(api.pod(pod).getStatus().getPhase());
    }

    private static String condition(TestApiServer api) {
        return NetworkRulesCondition.message(AgentUnderTest.node(api).getStatus().getConditions());
    }
}
