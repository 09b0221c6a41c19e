package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class ServiceRulePlannerTest {

    @ParameterizedTest
    @CsvSource({
        "external-ip:192.0.2.9=3, 3",
        "external-port:80/TCP=4, 4",
        "external-port:81/TCP=4, 1"
    })
    void anExternalIpRanksByTheTimeOfItsClaim(String claims, String since) {
        var port =
                new ServicePortInfo(
                        "tcp",
                        80,
                        0,
                        List.of("10.96.0.9"),
                        List.of("192.0.2.9"),
                        List.of(),
                        List.of(),
                        false,
                        false,
                        0,
                        List.of(),
                        List.of(),
                        false);

        assertThat(ServiceRulePlanner.of(List.of(port), AddressClaims.of("1", claims)))
                .filteredOn(claim -> claim.precedence() == NftElementClaim.Precedence.CHOSEN)
                .extracting(claim -> claim.since("1").since())
                .containsExactly(since);
    }
}
