package dev.kaptan.agent.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.client.resource.ResourceLists;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Compares Pod requests with the results of upstream's {@code PodRequests}. */
class UpstreamRequestsTest {

    /** The API copies limits to requests before an agent reads a Pod. */
    static Stream<String[]> sums() {
        return UpstreamTable.cells("pod-requests.tsv")
                .filter(row -> !row[0].contains("\"limits\""));
    }

    @ParameterizedTest
    @MethodSource
    void sums(String spec, String requests) {
        var pod = new Pod();
        pod.setSpec(Serialization.unmarshal(spec, PodSpec.class));
        var expected = new HashMap<String, Quantity>();
        Serialization.unmarshal(requests, Map.class)
                .forEach((name, amount) ->
                        expected.put(String.valueOf(name), new Quantity(String.valueOf(amount))));
        assertThat(PodRequests.of(pod)).isEqualTo(ResourceLists.resources(expected));
    }
}
