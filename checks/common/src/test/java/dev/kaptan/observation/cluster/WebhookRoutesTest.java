package dev.kaptan.observation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.webhook.WebhookCaller;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.time.Duration;

class WebhookRoutesTest {
    @ParameterizedTest
    @CsvSource({
        "https://10.244.0.2:8443/validate?timeout=10s, https://127.0.0.1:9443/validate?timeout=10s"
                + " its own",
        "https://10.244.0.3:8443/validate, https://10.244.0.3:8443/validate its own",
        "https://127.0.0.1:9443/convert, https://127.0.0.1:9443/convert trusted"
    })
    void aCallGoesToTheProcessThatStandsInForAPod(String uri, String call) {
        var routes = new WebhookRoutes();
        routes.redirect("10.244.0.2", "https://127.0.0.1:9443");
        routes.trust("https://127.0.0.1:9443", "trusted");

        var response =
                routes.over((endpoint, json, timeout) ->
                                (endpoint.uri() + " " + endpoint.caBundle()).getBytes(UTF_8))
                        .post(
                                new WebhookCaller.WebhookEndpoint(
                                        URI.create(uri), "a.b.svc", "its own", uri),
                                new byte[0],
                                Duration.ZERO);

        assertThat(response).asString(UTF_8).isEqualTo(call);
    }
}
