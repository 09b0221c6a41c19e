package dev.kaptan.exploration.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.state.ObjectState;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

class HealingChecksTest {

    @Test
    void childrenOfOneNameInTwoNamespacesAreBothChecked() {
        var children =
                Stream.of("Secret a/token", "Secret b/token", "Secret b/key-*", "Secret b/key-*")
                        .map(name ->
                                new ObjectState(
                                        name,
                                        Map.of(),
                                        Set.of(),
                                        "operator",
                                        1,
                                        Json.object().put("kind", "Secret")))
                        .toList();

        assertThat(HealingChecks.checks(children))
                .extracting(Check::id)
                .containsExactly(
                        "heals:delete:Secret/a/token",
                        "heals:delete:Secret/b/token",
                        "heals:delete:Secret/b/key-");
    }
}
