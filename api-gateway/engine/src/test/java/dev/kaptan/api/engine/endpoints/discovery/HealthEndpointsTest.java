package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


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

/** A server whose plug-in is gone serves all but what the plug-in has encrypted. */
class HealthEndpointsTest {

    private final AtomicInteger asked = new AtomicInteger();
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
                    asked.incrementAndGet();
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
        var checks = new HealthChecks(store, values, () -> List.of(cold));
        var query = new QueryParameters(Map.of("exclude", List.of(excluded)));
        return new HealthEndpoints(checks).serve(endpoint, "", query);
    }

    /** Else a restart would follow, which cures nothing. */
    @ParameterizedTest
    @CsvSource({"livez, ''", "healthz, ''", "readyz, kms-providers"})
    void nobodyWaitsForThePluginWhoDoesNotAskForIt(String endpoint, String excluded) {
        assertThat(serve(endpoint, excluded, "secrets").code()).isEqualTo(200);
        assertThat(asked).hasValue(0);
    }

    @Test
    void itIsNotReadyAndDoesNotSayWhy() throws IOException {
        Document answer = serve("readyz", "", "secrets");
        assertThat(answer.code()).isEqualTo(500);
        var text = new ByteArrayOutputStream();
        answer.content().writeTo(text);
        assertThat(text.toString(UTF_8))
                .contains("[-]kms-providers failed: reason withheld\n", "[+]informer-sync ok\n")
                .doesNotContain("vault");
    }

    @Test
    void whatWaitsForNoPluginMustBeThere() {
        assertThat(serve("readyz", "kms-providers", "secrets", "pods").code()).isEqualTo(500);
        assertThat(serve("livez", "", "pods").code()).isEqualTo(200);
    }
}
