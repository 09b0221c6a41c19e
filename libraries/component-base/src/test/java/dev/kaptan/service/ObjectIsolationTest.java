package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class ObjectIsolationTest {

    private final List<String> reported = new ArrayList<>();
    private final ObjectIsolation<String> isolation =
            new ObjectIsolation<>(text -> text, (text, cause) -> reported.add(text));

    private static int endless(String text) {
        return endless(text) + 1;
    }

    @Test
    void aFailingObjectIsSkippedAndReportedOnceUntilItHasRecovered() {
        for (int sync = 0; sync < 2; sync++) {
            var parsed = new ArrayList<Integer>();
            isolation.forEach(List.of("1", "x", "2"), text -> parsed.add(Integer.parseInt(text)));
            assertThat(parsed).containsExactly(1, 2);
            assertThat(isolation.endSync()).isFalse();
        }
        assertThat(reported).containsExactly("x");

        assertThat(isolation.run("x", () -> {})).isTrue();
        assertThat(isolation.endSync()).isTrue();
        assertThat(isolation.run("x", () -> endless("x"))).isFalse();
        assertThat(reported).containsExactly("x", "x");
    }
}
