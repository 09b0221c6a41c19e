package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;

/**
 * Tests writes that the store applies but never acknowledges, which happens for objects named
 * {@code lost}.
 */
class LostStoreResponsesTest {

    private static final String ROOT = "/api/v1/namespaces/default/";

    private final Clock clock = Clock.systemUTC();
    private final TestServer cluster =
            new TestServer(clock, losingResponses(new InMemoryKeyValueStore(clock)));

    private static KeyValueStore losingResponses(KeyValueStore store) {
        return (KeyValueStore)
                Proxy.newProxyInstance(
                        KeyValueStore.class.getClassLoader(),
                        new Class<?>[] {KeyValueStore.class},
                        (proxy, method, arguments) -> {
                            try {
                                Object response = method.invoke(store, arguments);
                                if (method.getName().equals("put")
                                        && arguments[0].toString().endsWith("/lost")) {
                                    throw StoreException.unavailable("connection lost", null);
                                }
                                return response;
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void lose(String plural, String body) {
        assertThatThrownBy(() -> cluster.post(ROOT + plural, body))
                .hasMessageContaining("could not be completed at this time");
        assertThat(cluster.get(ROOT + plural + "/lost").path("kind").isString()).isTrue();
    }

    @Test
    void theServiceIpStaysAllocated() {
        String service =
                "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"clusterIP\":\"10.96.0.50\",\"ports\":[{\"port\":80}]}}";
        lose("services", service.formatted("lost"));
        assertThat(cluster.failure(call("POST", ROOT + "services", service.formatted("next"))))
                .hasMessageContaining("provided IP is already allocated");
    }

    @Test
    void theQuotaStaysCharged() {
        String quota = ROOT + "resourcequotas";
        cluster.post(
                quota,
                "{\"metadata\":{\"name\":\"q\"},\"spec\":{\"hard\":{\"configmaps\":\"1\"}}}");
        cluster.merge(
                quota + "/q/status",
                "{\"status\":{\"hard\":{\"configmaps\":\"1\"},\"used\":{\"configmaps\":\"0\"}}}");
        cluster.get(quota);
        lose("configmaps", "{\"metadata\":{\"name\":\"lost\"}}");
        assertThat(
                        cluster.failure(
                                call(
                                        "POST",
                                        ROOT + "configmaps",
                                        "{\"metadata\":{\"name\":\"next\"}}")))
                .hasMessageContaining("exceeded quota: q");
    }
}
