package dev.kaptan.observation.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.observation.cluster.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** Compares the states of real clusters, each with the ConfigMaps of one imagined run. */
class FinalStateTest {

    private final Variation variation = new Variation();

    private FinalState run(Map<String, String> textsByName) {
        try (var cluster =
                new TestCluster(
                        clock -> InMemoryServerSettings.of(clock, 6443, true),
                        KaptanCluster.builder())) {
            cluster.store().startRecording();
            textsByName.forEach((name, text) -> {
                var map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
                map.putObject("metadata").put("name", name).put("namespace", "default");
                map.putObject("data").put("text", text);
                cluster.gateway()
                        .send(
                                "POST",
                                "/api/v1/namespaces/default/configmaps",
                                "application/json",
                                map.toString());
            });
            return new FinalStateReader(
                            cluster.store(),
                            cluster.timeline(),
                            new GeneratedNames(cluster.timeline(), variation),
                            Map.of())
                    .read();
        }
    }

    private FinalState run(String text) {
        return run(Map.of("a", text));
    }

    private Difference.Field difference(FinalState one, FinalState other) {
        return (Difference.Field) variation.differences(one, other).getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2026-12-31T23:59:59.5Z                | 2027-01-01T00:00:01+01:00
                    2026-12-31 23:59:59.1 +0000 m=+0.51   | 2027-01-01 00:00:01.25 +0000 m=+12.3
                    Mon, 28 Dec 2026 23:59:59 GMT         | Tue, 29 Dec 2026 00:00:01 GMT
                    Mon Nov 30 23:59:59 UTC 2026          | Tue Dec 01 00:00:01 UTC 2026
                    2026/12/31                            | 2027/01/01
                    1798761599                            | 1798761601123
                    """)
    void aDateInsideATextIsNoDifference(String one, String other) {
        assertThat(
                        variation.differences(
                                run("#" + one + "\nport=80"), run("#" + other + "\nport=80")))
                .isEmpty();
        assertThat(
                        variation.differences(
                                run("#" + one + "\nport=80"), run("#" + other + "\nport=81")))
                .hasSize(1);
    }

    @Test
    void aLineThatVariesDoesNotHideTheOthers() {
        var expected = run("key=abc\nport=80");
        variation.learn(difference(expected, run("key=xyz\nport=80")));

        assertThat(variation.differences(expected, run("key=new\nport=80"))).isEmpty();
        assertThat(difference(expected, run("key=new\nport=81")).describe())
                .contains("- 2: port=80", "+ 2: port=81")
                .doesNotContain("key=");
    }

    @ParameterizedTest
    @CsvSource({
        "try 1, try 2, try 1, true",
        "red, green, blue, true",
        "a b, b a, a b, true",
        "done, lost, done, false"
    })
    void countersOrdersAndFreshValuesAreIncidentalButOutcomesAreNot(
            String first, String second, String third, boolean incidental) {
        var states = List.of(run(first), run(second), run(third));

        assertThat(Variation.isIncidental(difference(states.get(0), states.get(1)), states))
                .isEqualTo(incidental);
    }

    @Test
    void aNameThatTheOperatorMakesUpIsLearned() {
        assertThat(
                        variation.learnNames(
                                run(Map.of("web-x7k2p", "", "web-config", "")),
                                run(Map.of("web-9ddfq", "", "web-config", ""))))
                .isTrue();

        var expected = run(Map.of("web-aaaaa", "", "web-config", "uses web-aaaaa"));
        assertThat(
                        variation.differences(
                                expected,
                                run(Map.of("web-bbbbb", "", "web-config", "uses web-bbbbb"))))
                .isEmpty();
        assertThat(
                        variation.differences(
                                expected,
                                run(
                                        Map.of(
                                                "web-bbbbb",
                                                "",
                                                "web-ccccc",
                                                "",
                                                "web-config",
                                                "uses web-bbbbb"))))
                .containsExactly(new Difference.Count("ConfigMap default/web-*", 1, 2));
    }
}
