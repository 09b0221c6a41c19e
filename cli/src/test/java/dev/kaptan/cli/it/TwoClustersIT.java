package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Two clusters on one machine: each answers for itself, and a reset leaves the other alone. */
@Tag("proof")
@NeedsEngine
class TwoClustersIT {

    @Test
    void eachAnswersAtAddressesOfItsOwn() throws Exception {
        try (var first = TestCluster.up(1)) {
            try (var second = TestCluster.up(1)) {
                var clusters = List.of(first, second);
                for (var cluster : clusters) {
                    assertThat(authority(cluster)).isEqualTo(ownAuthority(cluster));
                    assertThat(cluster.get("get", "service", "-n", "kube-system", "kube-dns"))
                            .contains(api(cluster) + "0");
                }
                assertThat(api(second)).isNotEqualTo(api(first));
            }
            assertThat(authority(first)).isEqualTo(ownAuthority(first));
        }
    }

    private static String api(TestCluster cluster) {
        return cluster.get("get", "service", "kubernetes", "-o", "jsonpath={.spec.clusterIP}");
    }

    /** What the API publishes at its Service's address, which its certificate must name. */
    private static String authority(TestCluster cluster) {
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

    private static String ownAuthority(TestCluster cluster) throws Exception {
        return Files.readString(cluster.dataDirectory().resolve("pki/ca.crt")).strip();
    }
}
