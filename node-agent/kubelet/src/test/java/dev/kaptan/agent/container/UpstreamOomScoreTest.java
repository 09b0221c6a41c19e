package dev.kaptan.agent.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;
import dev.kaptan.client.resource.PodQos;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

class UpstreamOomScoreTest {

    private static final long MEMORY = 8L << 30;

    static Stream<UpstreamCase> scores() {
        return UpstreamTable.rows("kubelet-oom.json", Set.of());
    }

    @ParameterizedTest
    @MethodSource
    void scores(UpstreamCase upstreamCase) {
        var pod = upstreamCase.pod();
        var scores = new HashMap<String, Integer>();
        for (var container : PodContainer.all(pod)) {
            var resources = CgroupResourceCalculator.of(pod, container, MEMORY);
            scores.put(container.name(), resources.oomScoreAdjust());
        }
        assertThat(upstreamCase.expectedMap())
                .containsEntry("oomScoreAdj", scores)
                .containsEntry("qosClass", PodQos.of(pod).apiName());
    }

    /** The other columns, Pod-level requests and limits, belong to the scheduler. */
    static Stream<String[]> classes() {
        return UpstreamTable.cells("pod-requests.tsv");
    }

    @ParameterizedTest
    @MethodSource
    void classes(String spec, String requests, String limits, String expected) {
        var pod = UpstreamTable.as(Map.of("spec", Map.of()), Pod.class);
        pod.setSpec(
                io.fabric8.kubernetes.client.utils.Serialization.unmarshal(
                        spec, io.fabric8.kubernetes.api.model.PodSpec.class));
        assertThat(PodQos.of(pod).apiName()).isEqualTo(expected);
    }
}
