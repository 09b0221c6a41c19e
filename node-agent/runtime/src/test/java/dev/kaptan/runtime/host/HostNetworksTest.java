package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpPrefix;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

class HostNetworksTest {

    @ParameterizedTest
    @CsvSource({
        "172.17.0.0/16, 192.168.1.5/32, 10.244.0.0/16, 10.96.0.0/15",
        "10.244.3.0/24 10.245.0.0/16 10.97.0.0/24, 192.168.1.5/32, 10.246.0.0/16, 10.98.0.0/15",
        "10.0.0.0/8, 192.168.1.5/32, 172.30.0.0/16, 172.28.0.0/15",
        "10.0.0.0/8 172.16.0.0/12, 192.168.1.5/32, 10.244.0.0/16, 10.96.0.0/15",
        "10.0.0.0/8 172.16.0.0/12 10.96.1.0/24, 10.244.9.9/32, 10.245.0.0/16, 10.98.0.0/15"
    })
    void prefersAFreeBlockAndThenARangeInsideAWideRoute(
            String routes, String address, String pods, String services) {
        var host =
                new HostNetworks(
                        Stream.of(routes.split(" ")).map(IpPrefix::parseIpv4).toList(),
                        List.of(IpPrefix.parseIpv4(address)));

        assertThat(host.usable(HostNetworks.POD_CANDIDATES).getFirst()).hasToString(pods);
        assertThat(host.usable(HostNetworks.SERVICE_CANDIDATES).getFirst()).hasToString(services);
    }

    @Test
    void aRangeConflictsWithTheRoutesInsideItsIpv6Range() {
        var routes = Stream.of("::/0", "fd00::/8", "fd00:10:244:7::/64", "fd00:10:97::5/128");
        var host = new HostNetworks(List.of(), List.of(), routes.map(IpPrefix::parse).toList());

        assertThat(host.conflict(IpPrefix.parseIpv4("10.244.0.0/16")))
                .isEqualTo("fd00:10:244:7::/64");
        assertThat(host.usable(HostNetworks.SERVICE_CANDIDATES).getFirst())
                .hasToString("10.98.0.0/15");
    }
}
