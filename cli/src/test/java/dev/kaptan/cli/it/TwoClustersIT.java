package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * Tests two clusters on one host: each serves its own addresses, and resetting one does not affect
 * the other.
 */
@Tag("nightly")
@NeedsEngine
class TwoClustersIT {

    @Test
    void eachClusterServesItsOwnAddresses() throws Exception {
        try (var first = LaunchedCluster.up(1)) {
            try (var second = LaunchedCluster.up(1)) {
                var clusters = List.of(first, second);
                for (var cluster : clusters) {
                    assertThat(publishedCa(cluster)).isEqualTo(localCa(cluster));
                    assertThat(cluster.get("get", "service", "-n", "kube-system", "kube-dns"))
                            .contains(api(cluster) + "0");
                }
                assertThat(api(second)).isNotEqualTo(api(first));
            }
            assertThat(publishedCa(first)).isEqualTo(localCa(first));
        }
    }

    @Test
    void clustersOnBothEnginesRunPodsSideBySide() {
        try (var embedded = LaunchedCluster.up(1, "--engine=embedded")) {
            runPod(embedded);
            try (var docker = LaunchedCluster.up(1)) {
                assertThat(runPod(docker)).isNotEqualTo(runPod(embedded));
            }
        }
    }

    /** Returns the node's Pod CIDR, once a new Pod is ready. */
    private static String runPod(LaunchedCluster cluster) {
        cluster.get("delete", "pod", "hello", "--ignore-not-found");
        cluster.get("run", "hello", "--image=kaptan.dev/hello:1");
        cluster.get("wait", "--for=condition=Ready", "--timeout=2m", "pod/hello");
        return cluster.get("get", "nodes", "-o", "jsonpath={.items[0].spec.podCIDR}");
    }

    private static String api(LaunchedCluster cluster) {
        return cluster.get("get", "service", "kubernetes", "-o", "jsonpath={.spec.clusterIP}");
    }

    /**
     * Returns the CA that the API server publishes at its Service IP, which its certificate must
     * list.
     */
    private static String publishedCa(LaunchedCluster cluster) {
        var server = "--server=https://" + api(cluster);
        return TestCluster.eventually(
                        "an answer of " + server,
                        Duration.ofMinutes(1),
                        () ->
                                cluster.kubectl(
                                        server,
                                        "get",
                                        "configmap",
                                        "kube-root-ca.crt",
                                        "-o",
                                        "jsonpath={.data.ca\\.crt}"),
                        result -> result.exitCode() == 0)
                .output()
                .strip();
    }

    private static String localCa(LaunchedCluster cluster) throws Exception {
        return Files.readString(cluster.dataDirectory().resolve("pki/ca.crt")).strip();
    }
}
