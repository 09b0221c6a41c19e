package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.extension.webhook.WebhookCallException;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;

import java.time.Clock;

/** Clients choose the time of a request, and interrupt it so. */
class ShortRequestTimeoutTest {

    private static final String WEBHOOKS =
            "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

    /** Else a client that allows little time would write without these webhooks. */
    @Test
    void noRequestPassesWithoutAWebhookBecauseItsTimeIsOver() {
        var clock = Clock.systemUTC();
        try (var cluster =
                new TestServer(
                        clock,
                        new InMemoryKeyValueStore(clock),
                        AdmissionConfig.BUILT_IN,
                        (endpoint, json, timeout) -> {
                            Thread.currentThread().interrupt();
                            throw new WebhookCallException("context canceled");
                        })) {
            cluster.post(
                    WEBHOOKS,
                    """
                    {"metadata": {"name": "v"}, "webhooks": [{"name": "v.example.com",
                      "clientConfig": {"url": "https://hooks.example.com/v"}, "sideEffects": "None",
                      "admissionReviewVersions": ["v1"], "failurePolicy": "Ignore",
                      "rules": [{"operations": ["*"], "apiGroups": [""], "apiVersions": ["v1"],
                        "resources": ["configmaps"]}]}]}
                    """);
            cluster.get(WEBHOOKS);
            cluster.get("/api/v1/namespaces");

            var failure =
                    cluster.failure(
                            TestServer.call(
                                    "POST",
                                    "/api/v1/namespaces/default/configmaps",
                                    "{\"metadata\": {\"name\": \"x\"}}"));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(failure.code()).isEqualTo(504);
        }
    }
}
