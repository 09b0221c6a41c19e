package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

class ServiceNetworkTest {

    private static byte[] service(String address) {
        return """
        {"apiVersion":"v1","kind":"Service","metadata":{"name":"kubernetes"},\
        "spec":{"clusterIP":"%s"}}\
        """
                .formatted(address)
                .getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void everyAddressIsDerivedFromTheRange() {
        var network = ServiceNetwork.of(service("10.98.0.1"));
        assertThat(network).isNotNull();
        assertThat(network.apiIp()).isEqualTo("10.98.0.1");
        assertThat(network.dnsIp()).isEqualTo("10.98.0.10");
        assertThat(network.ranges()).containsExactly("10.98.0.0/16", "10.99.0.0/16");
        assertThat(ServiceNetwork.DEFAULT.ranges()).containsExactly("10.96.0.0/16", "10.97.0.0/16");
    }

    @Test
    void isUnknownWhenTheServiceIsMissingOrNotWrittenByKaptan() {
        assertThat(ServiceNetwork.of(null)).isNull();
        assertThat(ServiceNetwork.of("k8s\0\n\f".getBytes(StandardCharsets.UTF_8))).isNull();
        assertThat(ServiceNetwork.of(service("34.118.224.1"))).isNull();
    }
}
