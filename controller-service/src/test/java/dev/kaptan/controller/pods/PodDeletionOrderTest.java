package dev.kaptan.controller.pods;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

class PodDeletionOrderTest {

    /**
     * The API accepts any four-digit year, and some languages write year 0001 for an unset time.
     */
    @Test
    void comparesPodsThatHaveBeenReadyForCenturies() {
        var ancient = PodFixtures.ready("a", "n", Instant.parse("0001-01-01T00:00:00Z"));
        var recent = PodFixtures.ready("b", "n", NOW.minusSeconds(60));
        var future = PodFixtures.ready("c", "n", Instant.parse("9999-12-31T23:59:59Z"));
        assertThat(
                        Stream.of(ancient, recent, future)
                                .sorted(PodDeletionOrder.comparator(List.of(), NOW)))
                .containsExactly(future, recent, ancient);
    }
}
