package dev.kaptan.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

class ModelInternerTest {

    private static final JsonMapper MAPPER =
            ModelCodecs.addInterningTo(JsonMapper.builder()).build();

    private static final String POD =
            """
            {"metadata":{"name":"%s","labels":{"app":"web"}},
             "spec":{"nodeName":"%s","containers":[{"name":"c","ports":[{"containerPort":8080}],
              "readinessProbe":{"tcpSocket":{"port":8080}},"resources":{"limits":{"memory":"%s"}}}]}}
            """;

    private static Pod pod(String name, String node, String memory) {
        return MAPPER.readValue(POD.formatted(name, node, memory), Pod.class);
    }

    @Test
    void thePodsOfAWorkloadShareWhatIsEqual() {
        var parts = Collections.newSetFromMap(new IdentityHashMap<>());
        var pods =
                IntStream.range(0, 200).mapToObj(i -> pod("web-" + i, "node-" + i, "1Gi")).toList();
        for (var pod : pods) {
            var container = pod.getSpec().getContainers().getFirst();
            parts.addAll(
                    List.of(
                            pod.getMetadata().getLabels(),
                            pod.getSpec().getVolumes(),
                            pod.getSpec().getAdditionalProperties(),
                            container.getPorts(),
                            container.getResources().getLimits().get("memory"),
                            container.getReadinessProbe().getTcpSocket().getPort()));
        }

        // Two parts that collide in the interner are not shared, so this allows for some.
        assertThat(parts.size()).isLessThan(4 * pods.size());
    }

    @Test
    void equalAmountsKeepTheirNotation() {
        for (var memory : List.of("1Gi", "1073741824", "1024Mi", "1Gi")) {
            var limits =
                    pod("a", "n", memory)
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .getResources()
                            .getLimits();

            assertThat(limits.get("memory")).hasToString(memory);
        }
    }

    @Test
    void undeclaredFieldsStayWithTheirObject() {
        var with = MAPPER.readValue("{\"name\":\"c\",\"future\":1}", Container.class);
        var without = MAPPER.readValue("{\"name\":\"c\"}", Container.class);

        assertThat(with.getAdditionalProperties()).containsEntry("future", 1);
        assertThat(without.getAdditionalProperties()).isEmpty();
    }

    @Test
    void aBuildersCopyCanBeChangedAndTheOriginalCannot() {
        var cached = pod("a", "n", "1Gi");
        var copy = new PodBuilder(cached).build();
        copy.getMetadata().getLabels().put("tier", "front");
        copy.getMetadata().getAnnotations().put("a", "b");
        copy.getSpec().setAdditionalProperty("future", 1);
        copy.getSpec().getContainers().getFirst().setName("other");

        assertThat(cached)
                .isEqualTo(
                        ModelSerialization.SHARED.unmarshal(
                                POD.formatted("a", "n", "1Gi"), Pod.class));
        assertThatThrownBy(() -> cached.getMetadata().getLabels().put("tier", "front"))
                .isInstanceOf(UnsupportedOperationException.class);
    }
}
