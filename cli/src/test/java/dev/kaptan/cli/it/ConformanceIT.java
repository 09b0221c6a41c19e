package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.ConformanceRun;
import dev.kaptan.conformance.ConformanceSuite;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Files;

/**
 * Runs, on two nodes, the Kubernetes conformance tests whose containers need their own users, files
 * and networks.
 */
@Tag("nightly")
@NeedsEngine
class ConformanceIT {

    private static final int PARALLELISM = 4;

    @AutoClose private static LaunchedCluster cluster;
    @AutoClose private static KubernetesClient client;
    private static ConformanceRun run;

    @BeforeAll
    static void start() throws Exception {
        cluster = LaunchedCluster.up(2);
        var config = Config.fromKubeconfig(Files.readString(cluster.kubeconfig()));
        client = new KubernetesClientBuilder().withConfig(config).build();
        run = new ConformanceRun(client, ConformanceSuite.containerTestNames(), PARALLELISM);
    }

    @ParameterizedTest
    @MethodSource("dev.kaptan.conformance.ConformanceSuite#containerTestNames")
    void passes(String sentence) throws Throwable {
        run.require(sentence);
    }
}
