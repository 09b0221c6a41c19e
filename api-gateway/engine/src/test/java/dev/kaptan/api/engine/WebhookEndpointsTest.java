package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.engine.webhook.WebhookEndpointResolver;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;

class WebhookEndpointsTest {

    @Test
    void spreadsCallsOverTheReadyEndpointsOfAService() {
        try (var cluster = new TestServer()) {
            cluster.post(
                    "/api/v1/namespaces/default/services",
                    "{\"metadata\": {\"name\": \"s\"}, \"spec\": {\"ports\": [{\"port\": 443}]}}");
            var slices = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
            cluster.post(
                    slices,
                    """
                    {"metadata": {"name": "s", "labels": {"kubernetes.io/service-name": "s"}}, "addressType": "IPv4",
                     "ports": [{"port": 443}], "endpoints": [{"addresses": ["192.0.2.1"]}, {"addresses": ["192.0.2.2"]},
                       {"addresses": ["192.0.2.3"], "conditions": {"ready": false}}]}
                    """);
            cluster.get(slices); // brings the cache up to date
            var resolver =
                    new WebhookEndpointResolver(
                            ((ApiServerEngine) cluster.server).registry().current(),
                            WebhookCaller.NONE,
                            new SplittableRandom(1));
            var config = Json.parse("{\"service\": {\"name\": \"s\", \"namespace\": \"default\"}}");

            assertThat(
                            Stream.generate(() ->
                                            resolver.find(config, Duration.ofSeconds(1))
                                                    .uri()
                                                    .getHost())
                                    .limit(40))
                    .containsOnly("192.0.2.1", "192.0.2.2");
        }
    }
}
