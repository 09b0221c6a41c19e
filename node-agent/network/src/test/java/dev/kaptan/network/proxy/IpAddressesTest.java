package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

class IpAddressesTest {

    @Test
    void eachAddressOfAFamilyIsSelectedOnceInAnySpelling() {
        var texts =
                List.of(
                        "FD00:0::1",
                        "fd00::0001",
                        "10.0.0.1",
                        "::ffff:10.0.0.2",
                        "fe80::1%lo",
                        "fd00::2 drop",
                        "None");
        assertThat(IpAddresses.select(IpFamily.IPV6, texts.stream())).containsExactly("fd00::1");
        assertThat(IpAddresses.select(IpFamily.IPV4, texts.stream())).containsExactly("10.0.0.1");
    }

    @ParameterizedTest
    @CsvSource({
        "::, false",
        "::1, false",
        "fe80::1, false",
        "ff02::1, false",
        "fd00::1, true",
        "2001:db8::1, true"
    })
    void onlyUnicastAddressesBeyondTheLinkAreRoutable(String address, boolean routable) {
        assertThat(IpAddresses.isRoutableUnicast(address)).isEqualTo(routable);
    }

    @Test
    void thePodsOfManyNodesHaveDistinctIds() {
        var pods = IpPrefix.parse("fd00:10:244::/56");
        assertThat(
                        IntStream.range(0, 100 * 110)
                                .map(i ->
                                        IpAddresses.id(
                                                pods.subnet(64, i / 110).at(i % 110).toString())))
                .doesNotHaveDuplicates()
                .doesNotContain(0);
    }

    @ParameterizedTest
    @CsvSource({
        "0100007F, 127.0.0.1",
        "0000000000000000FFFF00000100007F, 127.0.0.1",
        "000000FD000000000000000001000000, fd00::1"
    })
    void readsTheAddressesOfSockets(String hexadecimal, String address) {
        assertThat(IpAddresses.fromProcHex(hexadecimal)).isEqualTo(address);
    }
}
