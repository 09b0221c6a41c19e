package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StoreQuotaCalculatorTest {

    private static final long MIB = 1 << 20;

    @Test
    void dividesTheHeapAmongTheMembersAndTheApiServer() {
        assertThat(StoreQuotaCalculator.bytes(512 * MIB, 1)).isEqualTo(136 * MIB);
        assertThat(StoreQuotaCalculator.bytes(512 * MIB, 3)).isEqualTo(68 * MIB);
    }

    @Test
    void neverGoesBelowTheMinimumQuota() {
        assertThat(StoreQuotaCalculator.bytes(64 * MIB, 5)).isEqualTo(16 * MIB);
    }
}
