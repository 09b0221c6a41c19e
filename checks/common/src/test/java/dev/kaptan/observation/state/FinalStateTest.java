package dev.kaptan.observation.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Author;
import dev.kaptan.observation.timeline.TimelineEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the states of imagined runs. */
class FinalStateTest {
    private static final String CLAIM = "PersistentVolumeClaim";

    private Variation variation = Variation.NONE;

    /**
     * @param before the text of the object; null if it does not exist
     */
    private static TimelineEntry write(
            String client, String kind, String name, String before, String after) {
        return new TimelineEntry.Write(
                Instant.EPOCH,
                new Author(client, client.endsWith("controller"), "update"),
                1,
                kind + "/" + name,
                object(kind, name, before),
                object(kind, name, after));
    }

    private static byte[] object(String kind, String name, String text) {
        var object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "default");
        object.putObject("data").put("text", text);
        return text == null ? null : Json.bytes(object);
    }

    private FinalState run(TimelineEntry... writes) {
        var reader = new FinalStateReader(variation, Map.of());
        Stream.of(writes).forEach(each -> reader.add(List.of(each)).read());
        return reader.read();
    }

    private FinalState run(Map<String, String> textsByName) {
        return run(
                new TreeMap<>(textsByName)
                        .reversed().entrySet().stream()
                                .map(each ->
                                        write(
                                                "operator",
                                                "ConfigMap",
                                                each.getKey(),
                                                null,
                                                each.getValue()))
                                .toArray(TimelineEntry[]::new));
    }

    private List<String> describe(FinalState expected, FinalState actual) {
        return variation.differences(expected, actual).stream().map(Difference::describe).toList();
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
        variation = variation.ignoring(difference(expected, run("key=xyz\nport=80")));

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
        variation =
                variation.withNamesOf(
                        run(Map.of("web-x7k2p", "", "web-config", "")),
                        run(Map.of("web-9ddfq", "", "web-config", "")));
        assertThat(variation.hasNamesOf(Variation.NONE)).isFalse();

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

    @ParameterizedTest
    @ValueSource(strings = {CLAIM, "Pod"})
    void anObjectOfAControllerThatTheOperatorChangesInOnlyOneRunIsNotMissing(String kind) {
        var created = write("controller", kind, "a", null, "plain");

        assertThat(
                        describe(
                                run(created, write("operator", kind, "a", "plain", "labeled")),
                                run(created)))
                .containsExactly(
                        kind + " default/a: data.text: expected \"labeled\", found \"plain\"");
    }

    @Test
    void anObjectOfTheSetupIsComparedWithItsFirstVersion() {
        assertThat(describe(run(write("operator", "Node", "a", "free", "cordoned")), run()))
                .containsExactly(
                        "Node default/a: data.text: expected \"cordoned\", found \"free\"");
        assertThat(describe(run(), run(write("operator", "Secret", "a", "key", null))))
                .containsExactly("Secret default/a: expected 1, found 0");
        assertThat(describe(run(write("operator", "Secret", "a", "key", null)), run()))
                .containsExactly("Secret default/a: expected 0, found 1");
    }

    @ParameterizedTest
    @CsvSource({CLAIM + ", 1", "Pod, 0"})
    void ofWhatOnlyControllersWriteClaimsAreCompared(String kind, int differences) {
        assertThat(describe(run(), run(write("controller", kind, "a", null, "data"))))
                .hasSize(differences);
    }

    @ParameterizedTest
    @CsvSource({
        CLAIM + ", true",
        "Secret, true",
        "StatefulSet, true",
        "ConfigMap, false",
        "Pod, false"
    })
    void anObjectWithStateMustNotBeDeletedAndCreatedAgain(String kind, boolean harmful) {
        var created = write("operator", kind, "a", null, "data");
        var replaced = run(created, write("operator", kind, "a", "data", null), created);

        assertThat(variation.differences(run(created), replaced))
                .isEqualTo(
                        harmful
                                ? List.of(new Difference.Replaced(kind + " default/a", 1, 2))
                                : List.of());
        assertThat(variation.differences(replaced, run(created))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "kuttl-test-calm-otter, kuttl-",
        "kuttl-calm-otter-x7k2, kuttl-",
        "chainsaw-calm-otter, chainsaw-",
        "kuttl-system, kuttl-system",
        "team-calm-otter, team-calm-otter"
    })
    void theNamespaceThatATestToolMakesUpHasOneNameInAllRuns(String namespace, String stable) {
        var names = new GeneratedNames(variation);
        names.add(List.of(write("user", "Namespace", namespace, null, "")));

        assertThat(names.stable(namespace + "-cache")).isEqualTo(stable + "-cache");
    }
}
