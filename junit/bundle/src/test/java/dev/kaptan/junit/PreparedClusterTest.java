package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

/**
 * The file is an export of format 1 from two simulated nodes, with a Deployment and a Secret in the
 * namespace {@code shop}. Do not export it again: users' files must keep working too.
 */
@KaptanTest(from = "prepared.kaptan")
class PreparedClusterTest {

    @Test
    void theClusterHasTheNodesAndObjectsOfTheFile(Kaptan cluster, KubernetesClient client) {
        cluster.awaitIdle();

        assertThat(client.nodes().list().getItems()).hasSize(2);
        assertThat(client.secrets().inNamespace("shop").withName("login").get().getData())
                .containsEntry("password", "ZXhhbXBsZQ==");
        assertThat(client.pods().inNamespace("shop").list().getItems())
                .extracting(pod -> pod.getStatus().getPhase())
                .containsExactly("Running", "Running");
    }
}
