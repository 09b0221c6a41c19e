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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 | {"resources":[{"name":"pods"}]}    | true
                    404 | {}                                 | true
                    200 | {"resources":[{"name":"secrets"}]} | false
                    200 | {}                                 | false
                    403 | {}                                 | false
                    """)
    void aForbiddenResourceIsEmptyOnlyIfDiscoveryLacksIt(
            int code, String discovery, boolean synced) {
        var credentials = new Credentials.Explicit("http://server", null, null, null, null);
        Function<InProcessRequest, InProcessResponse> server =
                request -> {
                    if (request.uri().getPath().equals("/api/v1")) {
                        return response(code, discovery);
                    }
                    lists.incrementAndGet();
                    return response(403, "{}");
                };
        try (var client =
                        KubernetesClientFactory.open(
                                credentials,
                                "test",
                                new Interceptor() {},
                                (request, reply) -> reply.accept(server.apply(request)));
                var informers = new SharedInformers(client, SkippedObjectListener.toLog())) {
            informers.ofOptional(Secret.class);
            informers.start();
            Polling.await("a sync or a retry", Duration.ofSeconds(45))
                    .until(() -> informers.unsynced().isEmpty() || lists.get() > 1);

            assertThat(informers.unsynced().isEmpty()).isEqualTo(synced);
        }
    }

    /** Lists succeed, and watches find the resource gone. */
    private InProcessResponse respond(InProcessRequest request) {
        boolean watches = request.uri().getQuery().contains("watch=true");
        lists.addAndGet(watches ? 0 : 1);
        var body = watches ? "" : "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}";
        return response(watches ? 404 : 200, body);
    }

    private static InProcessResponse response(int code, String body) {
        return new InProcessResponse(
                code, Map.of(), new ByteArrayInputStream(body.getBytes(UTF_8)));
    }
}
