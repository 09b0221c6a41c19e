package dev.kaptan.helpers.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IpPrefixTest {

    @ParameterizedTest
    @CsvSource({
        "10.96.0.0/12, 10.111.255.255, true",
        "10.96.0.0/12, 10.112.0.0, false",
        "2001:db8::/64, 2001:db8::5, true",
        "2001:db8::/64, 10.96.0.1, false",
        "0.0.0.0/0, 10.96.0.1, true"
    })
    void containsOnlyAddressesInItsRange(String range, String address, boolean contained) {
        assertThat(IpPrefix.parseLenient(range))
                .satisfies(cidr ->
                        assertThat(cidr.contains(IpAddress.parse(address).unmapped()))
                                .isEqualTo(contained));
    }

    @ParameterizedTest
    @CsvSource({
        "010.0.0.0/08, 10.0.0.0/8",
        "2001:0db8::/064, 2001:db8::/64",
        "1.2.3.4::/64,",
        "10.0.0.0/33,"
    })
    void acceptsLeadingZerosOnlyWhenLenient(String text, String canonical) {
        assertThat(IpPrefix.parseOrNull(text)).isNull();
        assertThat(IpPrefix.parseLenient(text))
                .isEqualTo(canonical == null ? null : IpPrefix.parse(canonical));
    }
}
