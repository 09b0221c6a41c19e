package dev.kaptan.api.engine.rest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceIpRangeTest {

    @Test
    void excludesTheNetworkAndBroadcastAddresses() {
        var range = ServiceIpRange.parse("10.96.0.7/24").getFirst();
        assertThat(range.size()).isEqualTo(254);
        assertThat(range.at(0)).isEqualTo("10.96.0.1");
        assertThat(range.at(253)).isEqualTo("10.96.0.254");
        assertThat(range).hasToString("10.96.0.0/24");
    }

    @Test
    void containsOnlyItsOwnAddresses() {
        var range = ServiceIpRange.parse("10.96.0.0/16").getFirst();
        assertThat(range.contains("10.96.255.254")).isTrue();
        assertThat(range.contains("10.96.0.0")).isFalse();
        assertThat(range.contains("10.96.255.255")).isFalse();
        assertThat(range.contains("10.97.0.1")).isFalse();
        assertThat(range.contains("10.96.0.999")).isFalse();
        assertThat(range.contains("nonsense")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.96.0.0",
                "10.96.0.0/",
                "10.96.0.0/31",
                "10.96.0.0/8",
                "x/16",
                "fd00::/48",
                "fd00::/127",
                "10.96.0.0/16,10.97.0.0/16",
                "10.96.0.0/16,"
            })
    void rejectsInvalidRanges(String text) {
        assertThatThrownBy(() -> ServiceIpRange.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("service range");
    }

    @Test
    void anIpv6RangeHasNoBroadcastAddress() {
        var range = ServiceIpRange.parse("10.96.0.0/16,fd00::/126").getLast();
        assertThat(range.size()).isEqualTo(3);
        assertThat(range.at(2)).isEqualTo("fd00::3");
        assertThat(range.contains("fd00::3")).isTrue();
        assertThat(range.contains("fd00::")).isFalse();
        assertThat(ServiceIpRange.parse("fd00::/64").getFirst().contains("fd00::ffff:0:0:1"))
                .isTrue();
    }
}
