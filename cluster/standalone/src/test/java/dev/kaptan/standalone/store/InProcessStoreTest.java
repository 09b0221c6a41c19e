package dev.kaptan.standalone.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.KeyValueStoreContract;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.AuthEnableRequest;
import dev.kaptan.etcd.api.AuthGrpc;
import dev.kaptan.etcd.api.AuthUserAddRequest;
import dev.kaptan.etcd.api.AuthUserGrantRoleRequest;
import dev.kaptan.state.grpc.GrpcSettings;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.node.HistoryRetention;
import dev.kaptan.state.node.RatisEngine;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.ratis.RatisSettings;
import dev.kaptan.store.LocalKeyValueStore;

import io.grpc.ManagedChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Tests the gateway's in-process store client: it meets the same contract and shares one copy of
 * the data with the store.
 */
class InProcessStoreTest extends KeyValueStoreContract {

    private final CompletableFuture<LocalClient> member = new CompletableFuture<>();

    @TempDir Path folder;
    private StateNode node;

    @Override
    protected KeyValueStore create() throws Exception {
        var log =
                new RatisSettings(
                        folder,
                        "shared",
                        "one",
                        List.of(new RatisSettings.Peer("one", "localhost:0")),
                        8 << 20,
                        32 << 20,
                        Duration.ofSeconds(20));
        var grpc =
                new GrpcSettings(
                        new InetSocketAddress("127.0.0.1", 0),
                        null,
                        Duration.ofMinutes(10),
                        4 << 20);
        node =
                new StateNode(
                        new RatisEngine(log),
                        grpc,
                        new HistoryRetention(Duration.ofMinutes(5), 0, 64 << 20),
                        () -> "",
                        member::complete);
        return client();
    }

    private KeyValueStore client() {
        return new LocalKeyValueStore(
                member,
                LocalKeyValueStore.DiskGuard.NONE,
                Clock.systemUTC(),
                new SimpleMeterRegistry());
    }

    @Override
    protected void compact(KeyValueStore store, long revision) {
        node.store().execute(new StoreCommand.Compact(revision));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void readsListsAndWatchesShareTheArraysOfTheStore() throws InterruptedException {
        try (var store = client()) {
            var watched = new LinkedBlockingQueue<byte[]>();
            store.watch("/shared/", 1, valuesTo(watched));
            store.put("/shared/a", "value".getBytes(UTF_8), 0);
            var read = store.get("/shared/a").value();
            assertThat(read).asString(UTF_8).isEqualTo("value");
            assertThat(store.list("/shared/", null, 0, 0).entries().getFirst().value())
                    .isSameAs(read);
            assertThat(watched.poll(60, TimeUnit.SECONDS)).isSameAs(read);
        }
    }

    @Test
    void enforcesTheRequestLimitAndTheQuotaWithEtcdsErrors() {
        try (var store = client()) {
            assertThatThrownBy(() -> store.put("/large", new byte[2 << 20], 0))
                    .hasMessage("etcdserver: request is too large");
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 5; i++) {
                                    store.put("/filler/" + i, new byte[1 << 20], 0);
                                }
                            })
                    .hasMessage("etcdserver: mvcc: database space exceeded");
        }
    }

    private static Listener valuesTo(LinkedBlockingQueue<byte[]> queue) {
        return new Listener() {
            @Override
            public void events(long revision, List<Event> events) {
                events.forEach(event -> queue.add(((Event.Put) event).entry().value()));
            }

            @Override
            public void progress(long revision) {}

            @Override
            public void failed(StoreException cause) {}
        };
    }

    /** The process that hosts the store has full access anyway, and must not lock itself out. */
    @Test
    void storeUsersAndRolesDoNotLockOutTheGateway() throws InterruptedException {
        var channel =
                ManagedChannelBuilder.forAddress("127.0.0.1", node.port()).usePlaintext().build();
        try (var store = client()) {
            var auth = AuthGrpc.newBlockingStub(channel);
            auth.userAdd(
                    AuthUserAddRequest.newBuilder().setName("root").setPassword("secret").build());
            auth.userGrantRole(
                    AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
            auth.authEnable(AuthEnableRequest.getDefaultInstance());
            store.put("/shared/a", "value".getBytes(UTF_8), 0);
            assertThat(store.get("/shared/a")).isNotNull();
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }
}
