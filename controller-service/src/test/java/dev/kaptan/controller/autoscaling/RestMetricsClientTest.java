package dev.kaptan.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;

import org.junit.jupiter.api.Test;

import java.time.Clock;

class RestMetricsClientTest {

    @Test
    void namesAnAbsentApiAsClientGoDoesAndKeepsAnyOtherMessage() {
        try (var api = new TestApiServer()) {
            var client = new DynamicClient(api.client);
            var metrics =
                    new RestMetricsClient(
                            client, new RestMapper(new DiscoveryClient(client), Clock.systemUTC()));

            assertThatThrownBy(() -> metrics.externalMetric("default", "queue", null))
                    .hasMessage(
                            "unable to fetch metrics from external metrics API: the server could"
                                    + " not find the requested resource (get"
                                    + " queue.external.metrics.k8s.io)");

            api.failNext(
                    "GET", "/apis/external.metrics.k8s.io/v1beta1/namespaces/default/queue", 404);
            assertThatThrownBy(() -> metrics.externalMetric("default", "queue", null))
                    .hasMessageStartingWith("unable to fetch")
                    .hasMessageNotContaining("could not find");
        }
    }
}
