package dev.kaptan.network.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.proxy.NftSyntax;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterHostNftTableTest {
    /** With portmap's bit, the first host port on a node hid the address of every remote Pod. */
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "0x1000, the service proxy",
        "0x2000, portmap",
        "0xc000, kube-proxy",
        "0xffff0000, Calico and Tailscale"
    })
    void theMarkSharesNoBitWithOtherRulesOnTheHost(String bits, String owner) {
        assertThat(Long.decode(NftSyntax.FROM_OTHER_NODE) & Long.decode(bits)).as(owner).isZero();
    }
}
