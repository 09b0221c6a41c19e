package dev.kaptan.helpers.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BridgeSubnetTest {

    @Test
    void readsAndWritesTheUsualNotation() {
        assertThat(IpPrefix.parseSubnet("10.244.0.0/16")).hasToString("10.244.0.0/16");
        assertThat(IpPrefix.parseSubnet("255.0.0.0/8").gateway()).hasToString("255.0.0.1");
        assertThat(IpPrefix.parseSubnet("255.0.0.0/8").last()).hasToString("255.255.255.255");
        assertThat(IpAddress.ofInt(-2).intValue()).isEqualTo(-2);
    }

    @Test
    void checksContainment() {
        IpPrefix cluster = IpPrefix.parseSubnet("10.244.0.0/16");
        assertThat(cluster.contains(IpPrefix.parseSubnet("10.244.7.0/24"))).isTrue();
        assertThat(cluster.contains(IpPrefix.parseSubnet("10.245.0.0/24"))).isFalse();
        assertThat(cluster.contains(IpPrefix.parseSubnet("10.0.0.0/8"))).isFalse();
        assertThat(cluster.contains(IpAddress.parseIpv4("10.244.255.255"))).isTrue();
        assertThat(cluster.contains(IpAddress.parseIpv4("10.245.0.0"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.244.0.0", "10.244.0.0/", "10.244.0.0/33", "10.244.0.0/7", "10.244.0.1/16",
                "10.244.0/16", "10.244.0.0.0/16", "10.244.0.256/24", "10.244.-1.0/24", "a.b.c.d/8",
                "", "/16", "10.244.0.0/16/16", "fd00::/64"
            })
    void rejectsInvalidRanges(String text) {
        assertThatThrownBy(() -> IpPrefix.parseSubnet(text))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
