package dev.kaptan.helpers.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Ipv4CidrTest {

    @Test
    void readsAndWritesTheUsualNotation() {
        assertThat(Ipv4Cidr.parseSubnet("10.244.0.0/16")).hasToString("10.244.0.0/16");
        assertThat(Ipv4Cidr.parseSubnet("255.0.0.0/8").gateway()).hasToString("255.0.0.1");
    }

    @Test
    void checksContainment() {
        Ipv4Cidr cluster = Ipv4Cidr.parseSubnet("10.244.0.0/16");
        assertThat(cluster.contains(Ipv4Cidr.parseSubnet("10.244.7.0/24"))).isTrue();
        assertThat(cluster.contains(Ipv4Cidr.parseSubnet("10.245.0.0/24"))).isFalse();
        assertThat(cluster.contains(Ipv4Cidr.parseSubnet("10.0.0.0/8"))).isFalse();
        assertThat(cluster.contains(Ipv4Address.parse("10.244.255.255"))).isTrue();
        assertThat(cluster.contains(Ipv4Address.parse("10.245.0.0"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.244.0.0", "10.244.0.0/", "10.244.0.0/33", "10.244.0.0/7", "10.244.0.1/16",
                "10.244.0/16", "10.244.0.0.0/16", "10.244.0.256/24", "10.244.-1.0/24", "a.b.c.d/8",
                "", "/16", "10.244.0.0/16/16", "fd00::/64"
            })
    void rejectsInvalidRanges(String text) {
        assertThatThrownBy(() -> Ipv4Cidr.parseSubnet(text))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
