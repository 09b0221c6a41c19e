package dev.kaptan.api.model.builtin.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CidrTest {

    @ParameterizedTest
    @CsvSource({
        "10.96.0.0/12, 10.111.255.255, true",
        "10.96.0.0/12, 10.112.0.0, false",
        "2001:db8::/64, 2001:db8::5, true",
        "2001:db8::/64, 10.96.0.1, false",
        "0.0.0.0/0, 10.96.0.1, true"
    })
    void containsOnlyAddressesInItsRange(String range, String address, boolean contained) {
        assertThat(Cidr.parse(range))
                .satisfies(cidr -> assertThat(cidr.contains(address)).isEqualTo(contained));
    }
}
