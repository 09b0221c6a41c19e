package dev.kaptan.standalone.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmbeddedNodeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    name: a                       | node-1 | phase: Pending                                                          | true
                    name: a                       |        | phase: Pending                                                          | false
                    name: a                       | node-1 | containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]    | true
                    name: a                       | node-1 | containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]         | false
                    name: a                       | node-1 | initContainerStatuses: [{state: {waiting: {reason: CrashLoopBackOff}}}] | false
                    name: a                       | node-1 | containerStatuses: [{state: {running: {}}}]                             | true
                    name: a                       | node-1 | conditions: [{type: Ready, status: "True"}]                             | false
                    deletionTimestamp: "2027"     | node-1 | conditions: [{type: Ready, status: "True"}]                             | true
                    ownerReferences: [{kind: Job}] | node-1 | conditions: [{type: Ready, status: "True"}]                            | true
                    ownerReferences: [{kind: Job}] | node-1 | phase: Succeeded                                                       | false
                    """)
    void aRunWaitsForPodsThatChangeByThemselves(
            String metadata, String node, String status, boolean waits) {
        var pod =
                new KubernetesSerialization()
                        .unmarshal(
                                "metadata: {%s}\nspec: {nodeName: %s}\nstatus: {%s}"
                                        .formatted(metadata, node, status),
                                Pod.class);

        assertThat(EmbeddedNode.isUnderWay(pod)).isEqualTo(waits);
    }
}
