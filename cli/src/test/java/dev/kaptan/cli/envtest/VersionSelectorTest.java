package dev.kaptan.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;

class VersionSelectorTest {

    @ParameterizedTest
    @CsvSource({
        "1.35, 1.35, 0",
        "v1.35.2, 1.35, 0",
        "1.35.x!, 1.35, 0",
        "~1.35.1, 1.35, 0",
        "<=1.35, 1.35, 0",
        "<1.36, 1.35, 0",
        "<1.36.2, 1.36, 0",
        "latest, 1.37, 0",
        "1.31.0, 1.34, 1",
        "1.99, 1.37, 1"
    })
    void itSelectsTheNearestReleaseAndWarnsOfAnother(String text, String release, int count) {
        var warnings = new ArrayList<String>();
        assertThat(VersionSelector.select(text, warnings::add)).hasToString(release);
        assertThat(warnings).hasSize(count);
    }

    @Test
    void otherTextIsRejected() {
        assertThatThrownBy(() -> VersionSelector.select("stable", _ -> {}))
                .hasMessageContaining("must be like 1.34");
    }
}
