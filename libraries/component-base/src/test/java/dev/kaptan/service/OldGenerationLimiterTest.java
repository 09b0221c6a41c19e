package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicLong;

class OldGenerationLimiterTest {

    @Test
    void collectsForAtMostAFiftiethOfTheTime() {
        var now = new AtomicLong();
        var collectedAt = new ArrayList<Long>();
        var limiter = new OldGenerationLimiter(() -> collectedAt.add(now.getAndAdd(2)), now::get);

        for (long time = 0; time < 250; time += 10) {
            now.set(time);
            limiter.onGrowth();
        }

        assertThat(collectedAt).containsExactly(0L, 100L, 200L);
    }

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
