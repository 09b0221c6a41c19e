package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Tests failover from a reachable member that cannot serve to a real etcd. */
@EnabledIf(
        value = "dev.kaptan.gateway.etcd.EtcdProcess#installed",
        disabledReason = "no etcd on the PATH")
class EtcdStoreFailoverIT {

    @TempDir Path folder;
    private EtcdProcess etcd;
    private LeaderlessEtcdMember leaderless;
    private EtcdStore store;

    @BeforeEach
    void start() throws Exception {
        etcd = new EtcdProcess(folder.resolve("data"));
        leaderless = new LeaderlessEtcdMember();
        store =
                new EtcdStore(
                        new EtcdEndpoints(List.of(leaderless.uri(), etcd.uri()), null),
                        Clock.systemUTC(),
                        new SimpleMeterRegistry(),
                        Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() throws Exception {
        store.close();
        leaderless.close();
        etcd.close();
    }

    @Test
    void aReadFailsOverToTheOtherMember() {
        assertThat(store.get("/a")).isNull();
        assertThat(leaderless.receivedCalls()).containsExactly("Range hasleader=null");
        assertThat(store.get("/a")).isNull();
        assertThat(leaderless.receivedCalls()).hasSize(1);
    }

    /** A write that may have been applied is not retried. */
    @Test
    void aWriteFailsOnceAndTheNextGoesToTheOtherMember() {
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> put("1"))
                .returns(StoreException.Reason.UNAVAILABLE, StoreException::reason);
        assertThat(put("2")).isInstanceOf(WriteOutcome.Done.class);
    }

    @Test
    void aWatchRequiresALeaderAndFailsOverToTheOtherMember() throws Exception {
        long empty = store.currentRevision();
        var seen = new RecordingListener();
        try (var watch = store.watch("/", empty + 1, seen)) {
            put("1");
            assertThat(seen.next()).isEqualTo("put /a 1");
        }
        assertThat(leaderless.receivedCalls()).contains("Watch hasleader=true");
    }

    private WriteOutcome put(String value) {
        return store.put("/a", value.getBytes(StandardCharsets.UTF_8), 0);
    }
}
