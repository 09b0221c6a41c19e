package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.inprocess.InProcessRequest;
import dev.kaptan.service.inprocess.InProcessResponse;
import dev.kaptan.service.inprocess.ResponsePipe;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

@Timeout(120)
class ReferencedObjectsTest {

    private static final String LIST =
            """
            {"metadata":{"resourceVersion":"1"},"items":[{"kind":"Secret","metadata":{"name":"a","namespace":"n"}}]}\
            """;
    private static final ObjectKey KEY = new ObjectKey("n", "a");

    private final List<URI> lists = new CopyOnWriteArrayList<>();

    @Test
    void watchesOneObjectForAsLongAsSyncsLookItUp() {
        var credentials = new Credentials.Explicit("http://server", null, null, null, "token");
        try (var client =
                        KubernetesClientFactory.open(
                                credentials,
                                "test",
                                new Interceptor() {},
                                (request, reply) -> reply.accept(respond(request)));
                var informers = new SharedInformers(client, SkippedObjectListener.toLog())) {
            informers.start();
            var secrets = new ReferencedObjects<>(() -> informers, Secret.class, () -> {});
            assertThat(secrets.get(new ObjectKey("n", "a,type!=b"))).isNull();
            Polling.await("the Secret").until(() -> secrets.get(KEY) != null && secrets.endSync());
            assertThat(secrets.get(KEY)).isNotNull();
            assertThat(lists)
                    .singleElement()
                    .satisfies(uri -> {
                        assertThat(uri).hasPath("/api/v1/namespaces/n/secrets");
                        assertThat(uri.getQuery()).contains("fieldSelector=metadata.name=a");
                    });

            var other = new ReferencedObjects<>(() -> informers, Secret.class, () -> {});
            assertThat(other.get(KEY)).isNotNull();
            other.endSync();
            other.endSync();
            assertThat(other.get(KEY)).as("the first user keeps the informer running").isNotNull();
            assertThat(lists).hasSize(1);
            other.endSync();
            other.endSync();

            assertThat(secrets.endSync()).isTrue();
            secrets.endSync();
            Polling.await("a new informer").until(() -> secrets.get(KEY) != null);
            assertThat(lists).hasSize(2);
        }
    }

    private InProcessResponse respond(InProcessRequest request) {
        if (request.uri().getQuery().contains("watch=true")) {
            return new InProcessResponse(200, Map.of(), new ResponsePipe(() -> {}));
        }
        lists.add(request.uri());
        return new InProcessResponse(200, Map.of(), new ByteArrayInputStream(LIST.getBytes(UTF_8)));
    }
}
