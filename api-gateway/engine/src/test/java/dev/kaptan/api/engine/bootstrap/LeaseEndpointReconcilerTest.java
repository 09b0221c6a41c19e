package dev.kaptan.api.engine.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;

class LeaseEndpointReconcilerTest {

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final InMemoryKeyValueStore store =
            new InMemoryKeyValueStore(((InstantSource) now::get).withZone(ZoneOffset.UTC));

    private LeaseEndpointReconciler server(String address) {
        return new LeaseEndpointReconciler(store, address, 6443, false);
    }

    private void advance(int seconds) {
        now.updateAndGet(before -> before.plus(Duration.ofSeconds(seconds)));
    }

    @Test
    void everyServerSeesAllLiveServers() {
        var first = server("192.0.2.1");
        var second = server("192.0.2.2");
        assertThat(first.renew()).containsExactly("192.0.2.1");
        assertThat(second.renew()).containsExactly("192.0.2.1", "192.0.2.2");
        for (int i = 0; i < 10; i++) {
            advance(10);
            second.renew();
            assertThat(first.renew()).containsExactly("192.0.2.1", "192.0.2.2");
        }
    }

    @Test
    void aDeadServerExpires() {
        var first = server("192.0.2.1");
        server("192.0.2.2").renew();
        advance(16);
        assertThat(first.renew()).containsExactly("192.0.2.1");
    }

    @Test
    void aStoppingServerIsRemovedImmediately() {
        var first = server("192.0.2.1");
        var second = server("192.0.2.2");
        second.renew();
        second.leave();
        assertThat(first.renew()).containsExactly("192.0.2.1");
    }

    @Test
    void aServerOnThePodBridgeWritesNothing() {
        var server = new LeaseEndpointReconciler(store, "10.244.0.1", 6443, true);

        assertThat(server.renew()).containsExactly("10.244.0.1");
        assertThat(store.list("/registry/", null, 0, 0).entries()).isEmpty();
    }

    @Test
    void aServerOnLoopbackWritesNothing() {
        long before = store.currentRevision();
        assertThat(server("127.0.0.1").renew()).containsExactly("127.0.0.1");
        server("127.0.0.1").leave();
        assertThat(store.currentRevision()).isEqualTo(before);
    }
}
