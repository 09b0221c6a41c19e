package dev.kaptan.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Yaml;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

class ObservationTest {
    private static List<String> differences(String upstream, String kaptan) {
        return observe(upstream).compareWith(observe(kaptan), "case").stream()
                .map(Difference::summary)
                .toList();
    }

    private static Observation observe(String yaml) {
        return Observation.of(Yaml.parse(yaml.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void anEmptyValueDiffersFromAnAbsentOne() {
        assertThat(differences("{a: {}, b: [], c: null, d: 0}", "{d: '0'}"))
                .containsExactly(
                        "a: upstream {}, Kaptan <absent>",
                        "b: upstream [], Kaptan <absent>",
                        "c: upstream null, Kaptan <absent>",
                        "d: upstream 0, Kaptan \"0\"");
    }

    @Test
    void valuesThatAServerChoosesAreEqual() {
        assertThat(
                        differences(
                                "{uid: 0b7d3c1e-1111-2222-3333-444455556666, resourceVersion: '7',"
                                    + " at: '2026-01-02T03:04:05Z', ip: 10.96.3.4, port: {nodePort:"
                                    + " 30001}}",
                                "{uid: ffffffff-aaaa-bbbb-cccc-ddddeeee0000, resourceVersion: '9',"
                                    + " at: '2027-05-04T03:02:01Z', ip: 10.96.9.9, port: {nodePort:"
                                    + " 31002}}"))
                .isEmpty();
    }

    @Test
    void timesFromInputsAreCompared() {
        assertThat(differences("{at: '2020-01-02T03:04:05Z'}", "{at: '2020-01-02T03:04:06Z'}"))
                .hasSize(1);
    }

    @Test
    void changesRestoreAnObservation() {
        var base = observe("{a: 1, b: {c: 2}}");
        var other = observe("{a: 2, b: {}, d: [3]}");
        assertThat(base.with(other.changesFrom(base))).isEqualTo(other);
    }
}
