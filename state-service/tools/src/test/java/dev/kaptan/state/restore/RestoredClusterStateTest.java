package dev.kaptan.state.restore;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.state.ratis.ClusterTokenFile;
import dev.kaptan.state.ratis.RatisLog;
import dev.kaptan.state.ratis.RatisSettings;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

class RestoredClusterStateTest {

    private static final long REVISION_BUMP = 1_000;

    private @TempDir Path directory;

    private static MvccStore filled() {
        var store = new MvccStore();
        store.apply(new StoreCommand.LeaseGrant(7, 60));
        for (int i = 0; i < 20; i++) {
            store.apply(put("key" + i % 10, "value" + i, i % 10 == 3 ? 7 : 0));
        }
        store.apply(new KvOperation.Delete(KeyRange.single(bytes("key5")), false));
        return store;
    }

    private static KvOperation.Put put(String key, String value, long lease) {
        return new KvOperation.Put(bytes(key), bytes(value), lease, false, false, false);
    }

    private BackupFile backupOf(MvccStore store) throws IOException {
        var file = directory.resolve("backup");
        try (var out = Files.newOutputStream(file)) {
            BackupFile.write(StoreSnapshot.of(store), out);
        }
        return new BackupFile(file);
    }

    @Test
    void aBackupSummarizesItsContents() throws Exception {
        var backup = backupOf(filled());

        assertThat(backup.verify())
                .returns(Files.size(backup.path()), BackupFile.Summary::bytes)
                .returns(true, BackupFile.Summary::kaptanFormat)
                .returns(22L, BackupFile.Summary::revision)
                .returns(9, BackupFile.Summary::keys);
        assertThat(Files.size(backup.path()) % 512).isEqualTo(32);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void aCorruptBackupIsRejected(long seed) throws Exception {
        var backup = backupOf(filled());
        var content = Files.readAllBytes(backup.path());
        var random = new SplittableRandom(seed);
        if (seed % 2 == 0) {
            content[random.nextInt(content.length)] ^= 1;
        } else {
            content = Arrays.copyOf(content, random.nextInt(content.length));
        }
        Files.write(backup.path(), content);

        assertThatIOException()
                .isThrownBy(backup::read)
                .withMessageContaining(backup.path().toString());
    }

    @Test
    void aRestoredMemberHasTheSameKeysAndABumpedRevision() throws Exception {
        var store = filled();
        var data = restored(store);

        try (var log = open(data, "new")) {
            var host = this.host;
            assertThat(texts(host.store())).isEqualTo(texts(store));
            assertThat(host.store().revision()).isEqualTo(store.revision() + REVISION_BUMP);
            assertThat(host.store().view().leaseTtlSeconds(7)).isEqualTo(60);
            assertThatThrownBy(() -> host.store().events(store.revision(), event -> {}))
                    .isInstanceOf(RequestRejectedException.class);
            var revoked = new StateStore(log, host, Runnable::run);
            revoked.execute(new StoreCommand.LeaseRevoke(7));
            assertThat(texts(host.store())).noneMatch(text -> text.startsWith("key3 "));
            revoked.execute(put("later", "1", 0));
        }

        try (var log = open(data, "new")) {
            assertThat(log.isSingleMember()).isTrue();
            assertThat(host.store().revision()).isEqualTo(store.revision() + REVISION_BUMP + 2);
            assertThat(texts(host.store())).anyMatch(text -> text.startsWith("later "));
        }
    }

    @Test
    void theRestoredClusterTokenOverridesTheSetting() throws Exception {
        assertThat(ClusterTokenFile.of(directory, "setting")).isEqualTo("setting");
        assertThat(ClusterTokenFile.of(restored(filled()), "setting")).isEqualTo("new");
    }

    private Path restored(MvccStore store) throws IOException {
        var data = Files.createDirectories(directory.resolve("data"));
        RestoredClusterState.of(backupOf(store).read(), REVISION_BUMP, "new").write(data);
        return data;
    }

    private StoreStateMachine host = new StoreStateMachine();

    private ReplicatedLog<List<CommandOutcome>> open(Path data, String token) throws IOException {
        host = new StoreStateMachine();
        var settings =
                new RatisSettings(
                        data,
                        token,
                        "one",
                        List.of(new RatisSettings.Peer("one", "localhost:0")),
                        1 << 20,
                        4 << 20,
                        Duration.ofSeconds(20));
        return new RatisLog<>(settings, host, message -> {});
    }

    private static List<String> texts(MvccStore store) {
        var texts = new ArrayList<String>();
        var everything =
                new KvOperation.Range(
                        new KeyRange(new byte[0], null),
                        0,
                        0,
                        RangeSort.NONE,
                        false,
                        false,
                        KvOperation.RevisionBounds.NONE);
        for (var entry : store.view().range(everything).entries()) {
            texts.add(text(entry));
        }
        return texts;
    }

    private static String text(KeyValue entry) {
        return "%s %s %d %d %d %d"
                .formatted(
                        new String(entry.key(), StandardCharsets.UTF_8),
                        new String(entry.value(), StandardCharsets.UTF_8),
                        entry.createRevision(),
                        entry.modRevision(),
                        entry.version(),
                        entry.lease());
    }
}
