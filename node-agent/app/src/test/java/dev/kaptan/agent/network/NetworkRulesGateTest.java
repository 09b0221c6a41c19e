package dev.kaptan.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

class NetworkRulesGateTest {

    private static final class FailingHost implements PrivilegedHostAccess {
        volatile boolean fails;

        @Override
        public String runNft(String script) throws IOException {
            if (fails) {
                throw new IOException("Out of memory");
            }
            return "";
        }

        @Override
        public String output(List<String> command) {
            return "";
        }

        @Override
        public void setKernelFlag(Path file, boolean on) {}
    }

    private static final String POLICY =
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: %s}
            spec: {podSelector: {}, policyTypes: [%s]}
            """;

    @Test
    void rulesThatStandProtectAPodUntilItsPoliciesChange() throws Exception {
        var host = new FailingHost();
        var clock = InstantSource.system();
        var warnings = new WarningEventReporter((_, _, _) -> {}, clock);
        var pod = TestPods.bound("web", "app:1");
        pod.setStatus(
                new PodStatusBuilder()
                        .withPhase("Running")
                        .withPodIP("198.18.0.5")
                        .addNewPodIP("198.18.0.5")
                        .build());
        var settings =
                new ProxySettings(
                        "test",
                        "198.18.0.0/16",
                        "10.96.0.0/16",
                        null,
                        Set.of(pod.getSpec().getNodeName()),
                        null,
                        true);
        try (var api = new TestApiServer();
                var informers = new SharedInformers(api.client, SkippedObjectListener.toLog());
                var controllers = new ControllerFactory(new SimpleMeterRegistry(), clock, "test")) {
            var policies =
                    new NetworkPolicyRuleSource(
                            informers, () -> informers, settings, (_, _, _) -> {}, clock);
            var cache = informers.of(NetworkPolicy.class);
            try (var proxy =
                    ServiceProxy.on(
                            host,
                            _ -> {},
                            settings,
                            informers,
                            controllers,
                            policies,
                            () -> "",
                            warnings)) {
                var gate = new NetworkRulesGate(proxy, policies, cache, null, null, null, warnings);
                var stored = api.create(pod);
                api.create(POLICY.formatted("in", "Ingress"));
                proxy.start();
                informers.start();
                Polling.await(Duration.ofMinutes(1))
                        .until(() ->
                                cache.synced()
                                        && gate.enforce(stored, "main", "198.18.0.5") == null);

                host.fails = true;
                Polling.await(Duration.ofMinutes(1))
                        .until(() -> !proxy.awaitSync() && proxy.failure() != null);
                assertThat(gate.exposure(stored, () -> true)).isNull();

                api.create(POLICY.formatted("out", "Egress"));
                Polling.await(Duration.ofMinutes(1))
                        .until(() -> "Out of memory".equals(gate.exposure(stored, () -> true)));

                host.fails = false;
                Polling.await(Duration.ofMinutes(1)).until(proxy::awaitSync);
                assertThat(policies.isOutdated()).isFalse();
            }
        }
    }
}
