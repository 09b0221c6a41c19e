package dev.kaptan.rehearsal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class ObservationRuleTest {

    /** Each file is a name and a digit that identifies it. */
    private static Map<String, Map<String, String>> files(String list) {
        return Map.of(
                "uid",
                Stream.of(list.split(" "))
                        .collect(
                                Collectors.toMap(
                                        each -> each.substring(0, 1), each -> each.substring(1))));
    }

    private static ClusterState state(String files) {
        var claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("name", "data").put("uid", "uid");
        return new ClusterState(List.of(claim), Map.of())
                .with(new Observation(Set.of(), Map.of(), Map.of(), files(files)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "removed,                     a1 b2, a1 b2, a1,    b",
        "moved,                       a1 b2, a1 b2, a1 c2, ''",
        "one is rewritten,            a1 b2, a1 b2, a1 b3, ''",
        "all are rewritten,           a1 b2, a1 b2, a3 b4, a b",
        "comes and goes with the Pod, a1 b2, a1 b3, a1,    ''"
    })
    void aFileIsGoneIfTheOldVersionKeptIt(
            String name, String installed, String restarted, String upgraded, String gone) {
        var healthy = state(restarted).withLastingFiles(files(installed));
        var after = new Transition.Side(Map.of(), state(upgraded), Map.of());

        var findings =
                ObservationRule.apply(
                        new Transition(
                                healthy,
                                after,
                                List.of(),
                                new Transition.Attempt(true, List.of()),
                                after,
                                after.state(),
                                Map.of(),
                                Provenance.UNKNOWN,
                                false));

        assertThat(
                        findings.stream()
                                .flatMap(each -> each.details().stream())
                                .collect(Collectors.joining(" ")))
                .isEqualTo(gone);
    }
}
