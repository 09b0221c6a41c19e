package dev.kaptan.helpers.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.time.Duration;

class GoDurationTest {
    @Test
    void parsesGoDurations() {
        assertThat(GoDuration.parseNonNegative("15.063s")).isEqualTo(Duration.ofMillis(15063));
        assertThat(GoDuration.parseNonNegative("1m0.5s")).isEqualTo(Duration.ofMillis(60500));
        assertThat(GoDuration.parseNonNegative("500ms")).isEqualTo(Duration.ofMillis(500));
        assertThat(GoDuration.parseNonNegative("0")).isEqualTo(Duration.ZERO);
    }

    @Test
    void parsesNegativeDurations() {
        assertThat(GoDuration.parse("-1.5s")).isEqualTo(Duration.ofMillis(-1500));
    }

    @Test
    void parsesAnyNumberOfParts() {
        assertThat(GoDuration.parseNonNegative("1ns".repeat(100_000)))
                .isEqualTo(Duration.ofNanos(100_000));
    }

    /** Go stores nanoseconds in 64 bits, which is 292 years. */
    @Test
    void rejectsOverflowingAndMalformedDurations() {
        for (var text : new String[] {"", "1", "1d", "s", "-1s", "1s ", "3000000h"}) {
            assertThatThrownBy(() -> GoDuration.parseNonNegative(text))
                    .as(text)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
