package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldGenerationLimiterTest {

    @ParameterizedTest
    @CsvSource({
        "100, 512, 125",
        "4, 512, 12", // a small heap is not collected after every few objects
        "420, 512, 0", // the JVM collects first
        "700, 4096, 0" // the pause could look like a failure
    })
    void allowsAQuarterOfGarbage(long liveMib, long maxMib, long thresholdMib) {
        assertThat(OldGenerationLimiter.threshold(liveMib << 20, maxMib << 20))
                .isEqualTo(thresholdMib << 20);
    }
}
