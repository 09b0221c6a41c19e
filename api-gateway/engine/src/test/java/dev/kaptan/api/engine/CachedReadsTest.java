package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Verifies which reads reach the store, and that those which do not are never stale. */
@Timeout(120)
class CachedReadsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String KEY = "/registry/configmaps/default/c";
    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";

    private final InMemoryKeyValueStore shared = new InMemoryKeyValueStore(Clock.systemUTC());
    private final DelayedWatchStore delayed = new DelayedWatchStore(shared);
    private final List<String> calls = new ArrayList<>();
    private TestServer cluster;

    @BeforeEach
    void start() {
        cluster = new TestServer(Clock.systemUTC(), recording(delayed));
        cluster.post(MAPS, "{\"metadata\":{\"name\":\"c\"},\"data\":{\"k\":\"first\"}}");
        cluster.get(MAPS);
    }

    @AfterEach
    void close() {
        delayed.release();
        cluster.close();
    }

    /** Records the calls of the test's thread, which leaves out the server's background work. */
    private KeyValueStore recording(KeyValueStore store) {
        var test = Thread.currentThread();
        return (KeyValueStore)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {KeyValueStore.class},
                        (proxy, method, arguments) -> {
                            if (Thread.currentThread() == test) {
                                calls.add(method.getName());
                            }
                            try {
                                return method.invoke(store, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    /** Repeats a read, because a background write of the server may leave the cache behind. */
    private void assertEventuallyCalls(Runnable read, String... expected) {
        Polling.await("the calls")
                .untilAsserted(() -> {
                    calls.clear();
                    read.run();
                    assertThat(calls).containsExactly(expected);
                });
    }

    private String value() {
        return Json.text(cluster.get(MAPS + "/c"), "data", "k");
    }

    private void writeFromOutside(String from, String to) {
        var entry = shared.get(KEY);
        var changed = new String(entry.value(), StandardCharsets.UTF_8).replace(from, to);
        shared.put(KEY, changed.getBytes(StandardCharsets.UTF_8), entry.modRevision());
    }

    @Test
    void aGetReadsOnlyTheRevisionEvenAfterWritesToOtherResources() throws InterruptedException {
        var fromStore = cluster.merge(MAPS + "/c", "{\"data\":{\"k\":\"second\"}}");
        cluster.post(ACCOUNTS, "{\"metadata\":{\"name\":\"other\"}}");
        assertEventuallyCalls(
                () -> assertThat(cluster.get(MAPS + "/c")).isEqualTo(fromStore), "currentRevision");
    }

    @Test
    void aListRequestsNoProgressFromACurrentCache() throws InterruptedException {
        assertEventuallyCalls(() -> cluster.get(MAPS), "currentRevision");
    }

    @Test
    void aGetSeesWritesOfOtherClientsThatTheCacheHasNotSeen() throws InterruptedException {
        assertEventuallyCalls(this::value, "currentRevision");
        delayed.hold();
        writeFromOutside("first", "second");
        assertThat(value()).isEqualTo("second");
        shared.delete(KEY, shared.get(KEY).modRevision());
        assertThat(cluster.failure(TestServer.call("GET", MAPS + "/c", "")).code()).isEqualTo(404);
    }

    @Test
    void aGetMakesOneCallIfTheCacheIsKnownToBeBehind() {
        delayed.hold();
        cluster.merge(MAPS + "/c", "{\"data\":{\"k\":\"second\"}}");
        calls.clear();
        assertThat(value()).isEqualTo("second");
        assertThat(calls).containsExactly("get");
    }

    @Test
    void readsSeeEveryAcknowledgedWriteOfOtherClients() {
        String last = "first";
        for (int i = 0; i < 200; i++) {
            writeFromOutside(last, "value-" + i);
            last = "value-" + i;
            var read =
                    i % 3 == 0
                            ? cluster.get(MAPS + "?fieldSelector=metadata.name=c")
                                    .path("items")
                                    .get(0)
                            : cluster.get(MAPS + "/c");
            assertThat(Json.text(read, "data", "k")).isEqualTo(last);
            assertThat(value()).isEqualTo(last);
        }
    }

    @Test
    void aVerifiedTokenNeedsNoStoreCallUntilItsAccountIsDeleted() throws InterruptedException {
        cluster.post(ACCOUNTS, "{\"metadata\":{\"name\":\"robot\"}}");
        var token =
                Json.text(
                        cluster.post(ACCOUNTS + "/robot/token", "{\"spec\":{}}"),
                        "status",
                        "token");
        var tokens = cluster.server.tokens();
        var user = tokens.authenticate(token, List.of()).user();
        assertEventuallyCalls(
                () -> assertThat(tokens.authenticate(token, List.of()).user()).isSameAs(user));

        cluster.delete(ACCOUNTS + "/robot");
        cluster.get(ACCOUNTS);
        assertThatThrownBy(() -> tokens.authenticate(token, List.of()))
                .hasMessageContaining("is gone");
    }
}
