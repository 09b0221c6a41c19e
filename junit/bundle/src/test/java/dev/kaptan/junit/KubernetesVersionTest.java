package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

/** A cluster of the oldest release, which lacks kinds and fields that the controllers know. */
@KaptanTest(kubernetesVersion = "1.34")
class KubernetesVersionTest {

    @Test
    void theServerAndItsNodesReportTheRelease(KubernetesClient client) {
        assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("34");
        assertThat(
                        client.nodes()
                                .withName("node-1")
                                .get()
                                .getStatus()
                                .getNodeInfo()
                                .getKubeletVersion())
                .startsWith("v1.34.");
    }

    @Test
    @Manifests("web.yaml")
    void workloadsRunAndTheClusterBecomesIdle(Kaptan cluster, KubernetesClient client) {
        var web = client.apps().deployments().withName("web");
        web.waitUntilReady(1, TimeUnit.MINUTES);
        client.pods().delete();
        cluster.awaitIdle();

        assertThat(web.get().getStatus().getTerminatingReplicas()).isNull();
    }

    @Test
    void anUnsupportedVersionFailsWithTheSupportedOnes() {
        assertThatThrownBy(() -> Kaptan.start(KaptanOptions.DEFAULT.withKubernetesVersion("1.20")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1.34, 1.35");
    }
}
