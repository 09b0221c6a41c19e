package dev.kaptan.controller.pods;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

class PodDeletionOrderTest {

    /** The API takes any time of four digits, and 0001 is what some languages write for none. */
    @Test
    void comparesPodsThatHaveBeenReadyForAges() {
        var ancient = PodFixtures.ready("a", "n", Instant.parse("0001-01-01T00:00:00Z"));
        var recent = PodFixtures.ready("b", "n", NOW.minusSeconds(60));
        var future = PodFixtures.ready("c", "n", Instant.parse("9999-12-31T23:59:59Z"));
        assertThat(Stream.of(ancient, recent, future).sorted(PodDeletionOrder.among(List.of(), NOW)))
                .containsExactly(future, recent, ancient);
    }
}
