package dev.kaptan.controller.nodeipam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.IpPrefix;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

class NodeCidrAllocatorTest {

    @Test
    void everyNodeGetsItsOwnCidrUntilAllAreInUse() {
        var ranges = new NodeCidrAllocator(IpPrefix.parse("10.244.0.0/22"));
        var taken = new HashSet<String>();
        for (var range = ranges.nextFree(taken::contains);
                range != null;
                range = ranges.nextFree(taken::contains)) {
            taken.add(range);
        }
        assertThat(taken)
                .containsExactlyInAnyOrder(
                        "10.244.0.0/24", "10.244.1.0/24", "10.244.2.0/24", "10.244.3.0/24");
    }

    @Test
    void aFreedCidrIsReusedLast() {
        var ranges = new NodeCidrAllocator(IpPrefix.parse("10.244.0.0/23"));

        assertThat(Stream.generate(() -> ranges.nextFree(Set.of()::contains)).limit(3))
                .containsExactly("10.244.0.0/24", "10.244.1.0/24", "10.244.0.0/24");
    }

    @Test
    void aCidrRoundTripsThroughText() {
        assertThat(IpPrefix.parseIpv4("192.168.255.7/20")).hasToString("192.168.240.0/20");
    }

    @Test
    void namesAMalformedCidrInTheError() {
        for (var text :
                new String[] {"10.0.0.0", "10.0.0/8", "10.0.0.256/8", "a.b.c.d/8", "::/0"}) {
            assertThatThrownBy(() -> IpPrefix.parseIpv4(text))
                    .hasMessageContaining("'" + text + "'");
        }
    }

    @Test
    void rejectsAClusterCidrSmallerThanANodeCidr() {
        assertThatThrownBy(() -> new NodeCidrAllocator(IpPrefix.parse("10.0.0.0/25")))
                .hasMessageContaining("smaller than a node's /24");
    }

    @Test
    void aNodeGetsAnIpv6RangeOf64Bits() {
        var ranges = new NodeCidrAllocator(IpPrefix.parse("fd00:10:244::/63"));
        assertThat(ranges.nextFree(Set.of("fd00:10:244::/64")::contains))
                .isEqualTo("fd00:10:244:1::/64");
        assertThat(ranges.nextFree(Set.of("fd00:10:244::/64", "fd00:10:244:1::/64")::contains))
                .isNull();
    }
}
