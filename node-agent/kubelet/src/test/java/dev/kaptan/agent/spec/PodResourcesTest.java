package dev.kaptan.agent.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;

import java.util.Map;

class PodResourcesTest {

    private static PodResources of(String spec) {
        return PodResources.of(
                Serialization.unmarshal("{\"spec\": " + spec.replace('\'', '"') + "}", Pod.class));
    }

    @Test
    void limitsAResourceOnlyIfEveryContainerDoes() {
        var resources =
                of(
                        """
                        {'overhead': {'cpu': '50m', 'memory': '1Mi'},
                         'initContainers': [{'restartPolicy': 'Always', 'resources': {'limits': {'memory': '10Mi'}}},
                                            {'resources': {'limits': {'memory': '100Mi', 'cpu': '1'}}}],
                         'containers': [{'resources': {'limits': {'memory': '20Mi', 'cpu': '1'}}}]}
                        """);

        assertThat(resources.requirements().getLimits())
                .isEqualTo(Map.of("memory", new Quantity("111Mi")));
        assertThat(resources.allocated()).containsEntry("cpu", new Quantity("1050m"));
    }

    @Test
    void prefersTheLimitsOfThePod() {
        var resources =
                of(
                        """
                        {'resources': {'requests': {'memory': '50Mi'}, 'limits': {'memory': '100M'}},
                         'containers': [{'resources': {'limits': {'memory': '20Mi'}}}, {}]}
                        """);

        assertThat(Serialization.asJson(resources.requirements()))
                .isEqualTo("{\"limits\":{\"memory\":\"100M\"},\"requests\":{\"memory\":\"50Mi\"}}");
    }
}
