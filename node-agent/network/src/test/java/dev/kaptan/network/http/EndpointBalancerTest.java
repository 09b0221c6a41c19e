package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

class EndpointBalancerTest {
    @Test
    void picksThePreferredEndpointHoweverBusyItIsAndOtherwiseAnother() {
        var random = new SplittableRandom(1);
        var endpoints =
                IntStream.range(0, 200)
                        .mapToObj(i ->
                                new BackendEndpoint("10.0.%d.%d".formatted(i / 20, i % 20), 80))
                        .toList();
        for (var each : endpoints) {
            each.activeRequests().set(100);
            assertThat(EndpointBalancer.pick(endpoints, each.id(), random)).isSameAs(each);
        }
        assertThat(
                        EndpointBalancer.pick(
                                endpoints, new BackendEndpoint("10.0.0.0", 81).id(), random))
                .isNotNull();
    }
}
