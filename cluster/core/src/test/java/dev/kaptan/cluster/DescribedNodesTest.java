package dev.kaptan.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

import java.time.Duration;

class DescribedNodesTest {

    private static final String NODE =
            """
            apiVersion: v1
            kind: Node
            metadata:
              name: gpu
              labels: {kaptan.dev/simulated: "true", topology.kubernetes.io/zone: a}
            spec:
              taints: [{key: gpu, effect: NoSchedule}]
            status:
              capacity: {cpu: "4", example.com/gpu: "1"}
            """;

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s}
            spec:
              nodeSelector: {topology.kubernetes.io/zone: a}
              tolerations: [{key: gpu, operator: Exists}]
              containers: [{name: c, image: app, resources: {limits: {example.com/gpu: 1}}}]
            """;

    @Test
    void aLabeledNodeRunsAsManyPodsAsItsDescriptionAllows() {
        try (var cluster = KaptanCluster.builder().nodes(1).start()) {
            var client = cluster.client();
            client.resource(NODE).create();
            client.resource(POD.formatted("first")).create();
            Polling.await("the first Pod", Duration.ofMinutes(1))
                    .until(() -> client.pods().withName("first").isReady());
            client.resource(POD.formatted("second")).create();

            Polling.await("the second Pod", Duration.ofMinutes(1))
                    .until(
                            () -> client.pods().withName("second").get().getStatus().toString(),
                            status -> status.contains("Insufficient example.com/gpu"));
            Node node = client.nodes().withName("gpu").get();
            assertThat(node.getStatus().getAllocatable())
                    .containsEntry("cpu", new Quantity("4"))
                    .containsKey("memory");
            assertThat(node.getMetadata().getLabels())
                    .containsEntry("kubernetes.io/hostname", "gpu");
            assertThat(node.getSpec().getTaints())
                    .singleElement()
                    .hasFieldOrPropertyWithValue("key", "gpu");
        }
    }
}
