package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpPrefix;

import org.junit.jupiter.api.Test;

class KernelRouteReaderTest {

    /** Lines from a real host: the default route, Docker's bridge, and a host route. */
    @Test
    void readsNetworksButNoSingleHosts() {
        var table =
                """
                Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
                eth0\t00000000\t0100A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0
                docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
                eth0\t0500A8C0\t00000000\t0005\t0\t0\t0\tFFFFFFFF\t0\t0\t0
                """;
        assertThat(KernelRouteReader.parse(table.lines().toList()))
                .containsExactly(IpPrefix.parseSubnet("172.17.0.0/16"));
    }
}
