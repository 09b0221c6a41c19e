package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryVolumeSizeTest {

    /** {@code L(n)} stands for a memory limit of n bytes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    containers: [{}]                                                   |    |
                    containers: [{}]                                                   | 0  |
                    containers: [{}]                                                   | 50 | 50
                    containers: [{L(10)}, {L(20)}]                                     |    | 30
                    containers: [{L(10)}, {L(20)}]                                     | 50 | 30
                    containers: [{L(10)}, {L(20)}]                                     | 5  | 5
                    containers: [{L(10)}, {}]                                          |    |
                    containers: [{L(10)}], initContainers: [{}]                        |    |
                    containers: [{L(10)}], initContainers: [{L(40)}]                   |    | 40
                    containers: [{L(10)}], initContainers: [{L(40), restartPolicy: Always}] | | 50
                    containers: [{L(10)}], overhead: {memory: 3}                       |    | 13
                    containers: [{L(10)}, {}], L(70)                                   |    | 70
                    """)
    void isTheLowerOfTheSizeLimitAndThePodsMemoryLimit(String spec, String sizeLimit, Long bytes) {
        var yaml = spec.replaceAll("L\\((\\d+)\\)", "resources: {limits: {memory: $1}}");
        var pod = new KubernetesSerialization().unmarshal("spec: {" + yaml + "}", Pod.class);

        assertThat(MemoryVolumeSize.of(pod, sizeLimit == null ? null : new Quantity(sizeLimit)))
                .isEqualTo(bytes);
    }
}
