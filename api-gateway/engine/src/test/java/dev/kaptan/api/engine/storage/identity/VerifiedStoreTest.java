package dev.kaptan.api.engine.storage.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

class VerifiedStoreTest {

    @TempDir private Path directory;

    private static KeyValueStore store(String uid, int writes) {
        var store = new InMemoryKeyValueStore(Clock.systemUTC());
        if (uid != null) {
            bootstrap(store, uid);
        }
        for (int i = 0; i < writes; i++) {
            store.put("/registry/pods/default/" + i, new byte[1], 0);
        }
        return store;
    }

    private static void bootstrap(KeyValueStore store, String uid) {
        store.put(
                StoreIdentity.KEY,
                "{\"metadata\":{\"uid\":\"%s\"}}".formatted(uid).getBytes(UTF_8),
                0);
    }

    private Path file() {
        return directory.resolve(StoreIdentity.FILE);
    }

    private VerifiedStore start(KeyValueStore store, String location) {
        var verified = new VerifiedStore(store, ValueTransformer.PLAIN, file(), location);
        verified.verify();
        return verified;
    }

    @ParameterizedTest
    @CsvSource({
        ",      0, a, is empty",
        ",      0, b, is empty",
        "other, 9, a, belongs to another cluster",
        "own,   1, b, is an outdated copy",
        "own,   2, b,",
        "own,   0, a,"
    })
    void aLaterStartAcceptsOnlyItsOwnStoreOrACurrentCopy(
            String uid, int writes, String location, String refusal) throws IOException {
        try (var first = start(store(null, 0), "a")) {
            bootstrap(first, "own");
            first.put("/registry/pods/default/a", new byte[1], 0);
            first.put("/registry/pods/default/b", new byte[1], 0);
        }
        var next = store(uid, writes);
        long revision = next.currentRevision();

        var thrown = catchThrowable(() -> start(next, location));

        if (refusal == null) {
            assertThat(thrown).isNull();
            return;
        }
        assertThat(thrown)
                .isInstanceOf(ForeignStoreException.class)
                .hasMessageContainingAll(refusal, file().toString());
        assertThat(next.currentRevision()).isEqualTo(revision);
        Files.writeString(file(), "");
        assertThat(start(next, location).currentRevision())
                .as("as the message advises")
                .isEqualTo(revision);
    }

    @Test
    void aClusterThatIsKilledAfterItsFirstWriteKnowsItsStore() {
        bootstrap(start(store(null, 0), "a"), "own");

        assertThatThrownBy(() -> start(store(null, 0), "a")).hasMessageContaining("is empty");
    }

    @Test
    void aClusterWithoutARecordMovesOnlyToAStoreWithACluster() throws IOException {
        StoreIdentity.ANY_CLUSTER.write(file());

        assertThatThrownBy(() -> start(store(null, 0), "b")).hasMessageContaining("is empty");
        start(store("own", 0), "a");
        assertThatThrownBy(() -> start(store("other", 0), "a"))
                .hasMessageContaining("another cluster");
    }

    @Test
    void aDamagedRecordAcceptsNoStore() throws IOException {
        Files.writeString(file(), "own");

        assertThatThrownBy(() -> start(store("own", 0), "a"))
                .hasMessageContaining("store-id is damaged");
    }

    @Test
    void aStoreThatIsEmptiedDuringALostConnectionServesNothingUntilItIsBack() {
        var store = store("own", 1);
        var watches = new ArrayList<KeyValueStore.Listener>();
        var verified =
                start(
                        new ForwardingKeyValueStore(store) {
                            @Override
                            public AutoCloseable watch(
                                    String prefix, long startRevision, Listener listener) {
                                watches.add(listener);
                                return () -> {};
                            }
                        },
                        "a");
        verified.watch(
                "/registry/pods/",
                1,
                new KeyValueStore.Listener() {
                    @Override
                    public void events(long revision, List<KeyValueStore.Event> events) {}

                    @Override
                    public void progress(long revision) {}

                    @Override
                    public void failed(StoreException cause) {}
                });

        watches.getFirst().failed(StoreException.unavailable("connection lost", null));
        store.delete(StoreIdentity.KEY, store.get(StoreIdentity.KEY).modRevision());

        for (Runnable call :
                List.<Runnable>of(
                        () -> verified.get("/registry/pods/default/0"),
                        () -> verified.list("/registry/pods/", null, 0, 0),
                        verified::currentRevision,
                        () -> bootstrap(verified, "new"))) {
            assertThatThrownBy(call::run)
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            e ->
                                    assertThat(e.reason())
                                            .isEqualTo(StoreException.Reason.UNAVAILABLE));
        }
        bootstrap(store, "own");
        assertThat(verified.get("/registry/pods/default/0")).isNotNull();
    }
}
