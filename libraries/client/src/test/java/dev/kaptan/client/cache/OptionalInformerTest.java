package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.service.inprocess.InProcessRequest;
import dev.kaptan.service.inprocess.InProcessResponse;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

class OptionalInformerTest {

    private final AtomicInteger lists = new AtomicInteger();

    @Test
    void aResourceThatIsRemovedAndServedAgainIsListedWithinSeconds() {
        var credentials = new Credentials.Explicit("http://server", null, null, null, "token");
        try (var client =
                        KubernetesClientFactory.open(
                                credentials,
                                "test",
                                new Interceptor() {},
                                (request, reply) -> reply.accept(respond(request)));
                var informers = new SharedInformers(client, SkippedObjectListener.toLog())) {
            informers.ofOptional(Secret.class);
            informers.start();
            Polling.await("the second list", Duration.ofSeconds(45)).until(() -> lists.get() > 1);
        }
    }

    @Test
    void anOptionalInformerThatIsAddedLaterDoesNotMakeTheComponentUnready() {
        var unreachable = new Credentials.Explicit("http://127.0.0.1:1", null, null, null, null);
        try (var client = KubernetesClientFactory.open(unreachable, "test");
                var informers = new SharedInformers(client, SkippedObjectListener.toLog())) {
            informers.ofOptional(Secret.class);
            informers.start();
            informers.ofOptional(ConfigMap.class);
            assertThat(informers.unsynced()).containsExactly("/api/v1/secrets");
        }
    }

    /** Lists succeed, and watches find the resource gone. */
    private InProcessResponse respond(InProcessRequest request) {
        boolean watches = request.uri().getQuery().contains("watch=true");
        lists.addAndGet(watches ? 0 : 1);
        var body = watches ? "" : "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}";
        return new InProcessResponse(
                watches ? 404 : 200, Map.of(), new ByteArrayInputStream(body.getBytes(UTF_8)));
    }
}
