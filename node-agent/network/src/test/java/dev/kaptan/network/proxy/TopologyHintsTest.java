package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class TopologyHintsTest {

    private final TopologyHints topology = new TopologyHints(Set.of("n1"), () -> "z1");

    /** Endpoints are written "zone/node", with "-" for no hint and "!" for not ready. */
    @ParameterizedTest
    @CsvSource({
        "-/- -/-, -/- -/-",
        "z1/- z2/-, z1/-",
        "z2/- z3/-, z2/- z3/-",
        "z1/- -/-, z1/- -/-",
        "z1/- -/-!, z1/-",
        "z1/n1 z1/n2, z1/n1",
        "z1/n2 z2/n3, z1/n2",
        "z2/n2 z2/n3, z2/n2 z2/n3",
        "z1/n1! z1/n2 z2/n3, z1/n1! z1/n2",
        "z2/n1 z1/-, z1/-"
    })
    void hintsApplyIfAllEndpointsHaveThemAndOneIsLocal(String endpoints, String expected) {
        var all = Stream.of(endpoints.split(" ")).map(TopologyHintsTest::endpoint).toList();
        assertThat(
                        all.stream()
                                .filter(topology.preferred(all))
                                .map(each -> each.getAddresses().getFirst())
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    private static Endpoint endpoint(String text) {
        var hints = text.replace("!", "").split("/");
        var endpoint =
                new EndpointBuilder()
                        .withAddresses(text)
                        .withNewConditions()
                        .withReady(!text.endsWith("!"))
                        .endConditions()
                        .withNewHints();
        for (var zone : given(hints[0])) {
            endpoint.addNewForZone(zone);
        }
        for (var node : given(hints[1])) {
            endpoint.addNewForNode(node);
        }
        return endpoint.endHints().build();
    }

    private static List<String> given(String hint) {
        return hint.equals("-") ? List.of() : List.of(hint);
    }
}
