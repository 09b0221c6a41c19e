package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookCallException;

import org.junit.jupiter.api.Test;

import java.time.Clock;

/** Tests requests that a short client-chosen timeout interrupts. */
class ShortRequestTimeoutTest {

    private static final String WEBHOOKS =
            "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

    /** Otherwise a client could bypass these webhooks with a short timeout. */
    @Test
    void aTimedOutRequestDoesNotBypassWebhooks() {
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
