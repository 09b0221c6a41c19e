package dev.kaptan.cli.cluster;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.cli.envtest.EnvtestApiServer;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.junit.internal.ClusterBackend;
import dev.kaptan.junit.internal.ClusterSettings;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.testcluster.JunitClusterProvider;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Nested;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;

/**
 * Runs the handler chain's contract on the clusters for tests. {@link TransportContractTest} runs
 * it on {@code kaptan up}.
 */
class TestPresetsContractTest {

    @Nested
    class Envtest extends KubeApiServerProgram {

        @Override
        List<String> command(FreePorts ports) {
            return List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    EnvtestApiServer.class.getName());
        }
    }

    @Nested
    class BuilderOverHttps extends HandlerChainContract.OverHttp {
        private KaptanCluster cluster;

        @Override
        KubernetesClient connect() throws IOException {
            cluster = KaptanCluster.builder().enableOnly().start();
            var config = Config.fromKubeconfig(cluster.kubeconfig());
            config.setRequestRetryBackoffLimit(0); // fabric8 would retry each 5xx for 19 seconds
            return new KubernetesClientBuilder().withConfig(config).build();
        }

        @Override
        void disconnect() {
            cluster.close();
        }
    }

    @Nested
    class JunitOverHttp extends HandlerChainContract.OverHttp {

        private ClusterBackend cluster;

        @Override
        KubernetesClient connect() {
            cluster =
                    new JunitClusterProvider()
                            .start(
                                    new ClusterSettings(
                                            0,
                                            true,
                                            Set.of(),
                                            "",
                                            "ipv4",
                                            null,
                                            null,
                                            Clock.systemUTC(),
                                            List.of()));
            return KubernetesClientFactory.open(
                    new Credentials.Explicit(cluster.url("contract", null), null, null, null, null),
                    "contract");
        }

        @Override
        void disconnect() {
            cluster.close();
        }
    }

    @Nested
    class JunitInProcess extends HandlerChainContract {

        private TestCluster cluster;

        @Override
        KubernetesClient connect() {
            cluster =
                    new TestCluster(
                            clock -> InMemoryServerSettings.of(clock, 6443, true),
                            KaptanCluster.builder());
            return cluster.client(Caller.administrator("contract", Caller.Role.CLIENT));
        }

        @Override
        void disconnect() {
            cluster.close();
        }
    }
}
