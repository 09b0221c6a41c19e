package dev.kaptan.api.engine.endpoints.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Verifies that a server with an unavailable KMS plugin serves everything except what the plugin
 * encrypted.
 */
class HealthEndpointsTest {

    private final AtomicInteger pluginCalls = new AtomicInteger();
    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());

    private final ValueTransformer values =
            new ValueTransformer() {
                @Override
                public byte[] seal(String resource, String key, byte[] plain) {
                    return plain;
                }

                @Override
                public byte[] open(String resource, String key, byte[] stored) {
                    return stored;
                }

                @Override
                public String pluginFailure() {
                    pluginCalls.incrementAndGet();
                    return "no token for vault.example";
                }

                @Override
                public boolean waitsForPlugin(String resource) {
                    return resource.equals("secrets");
                }
            };

    @AfterEach
    void close() {
        store.close();
    }

    private Document serve(String endpoint, String excluded, String... cold) {
        var checks = new HealthCheckRunner(store, values, () -> List.of(cold));
        var query = new QueryParameters(Map.of("exclude", List.of(excluded)));
        return new HealthEndpoints(checks).serve(endpoint, "", query);
    }

    /** Otherwise the server would be restarted, which fixes nothing. */
    @ParameterizedTest
    @CsvSource({"livez, ''", "healthz, ''", "readyz, kms-providers"})
    void doesNotCallThePluginUnlessItsCheckIsRequested(String endpoint, String excluded) {
        assertThat(serve(endpoint, excluded, "secrets").code()).isEqualTo(200);
        assertThat(pluginCalls).hasValue(0);
    }

    @Test
    void isNotReadyAndWithholdsTheReason() throws IOException {
        Document response = serve("readyz", "", "secrets");
        assertThat(response.code()).isEqualTo(500);
        var text = new ByteArrayOutputStream();
        response.content().writeTo(text);
        assertThat(text.toString(UTF_8))
                .contains("[-]kms-providers failed: reason withheld\n", "[+]informer-sync ok\n")
                .doesNotContain("vault");
    }

    @Test
    void requiresSyncedCachesForResourcesWithoutAPlugin() {
        assertThat(serve("readyz", "kms-providers", "secrets", "pods").code()).isEqualTo(500);
        assertThat(serve("livez", "", "pods").code()).isEqualTo(200);
    }
}
