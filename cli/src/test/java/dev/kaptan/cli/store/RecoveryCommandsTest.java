package dev.kaptan.cli.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.save.SnapshotCommand;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.run.ExistingClusterCheck;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.SnapshotWriter;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Tests snapshots and backups on the data directory of a stopped cluster with one volume. */
@EnabledOnOs(OS.LINUX)
class RecoveryCommandsTest {

    private static final byte[] VOLUME_KEY = "/registry/persistentvolumes/pvc-1".getBytes(UTF_8);

    @TempDir Path directory;
    private Path data;
    private Path volume;
    private ExistingClusterCheck check;

    @BeforeEach
    void createCluster() throws IOException {
        data = directory.resolve("data");
        DataDirectoryMarker.claim(data);
        volume = Files.createDirectories(data.resolve("nodes/node-1/volumes/pvc-1"));
        Files.writeString(volume.resolve("rows"), "saved");
        new ClusterRootKeys(data).createMissing(Instant.now(), true);
        var store = new MvccStore();
        addVolume(store, volume);
        RestoredClusterState.of(store, 1, "test").write(data.resolve("state"));
        new StoreTopology(data).record(1);
        var layout = new DataDirectoryLayout(data);
        Files.createFile(layout.storeCreated());
        check = new ExistingClusterCheck(layout);
    }

    private static void addVolume(MvccStore store, Path path) {
        var key = "/registry/persistentvolumes/" + path.getFileName();
        var json = "{\"spec\":{\"local\":{\"path\":\"" + path + "\"}}}";
        store.apply(
                new KvOperation.Put(
                        key.getBytes(UTF_8), json.getBytes(UTF_8), 0, false, false, false));
    }

    private static int run(Path dataDirectory, Object command, String... args) {
        var all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--data-dir", dataDirectory.toString()));
        return new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(all.toArray(String[]::new));
    }

    private void snapshot(String... args) {
        assertThat(run(data, new SnapshotCommand(), args)).isZero();
    }

    private static MvccStore store(Path dataDirectory) throws IOException {
        return new MemberDataDirectory(dataDirectory.resolve("state")).read();
    }

    private Path newerVolume(String rows) throws IOException {
        var newer = Files.createDirectories(volume.resolveSibling("pvc-2"));
        var store = store(data);
        addVolume(store, newer);
        FileTrees.delete(data.resolve("state"));
        RestoredClusterState.of(store, 1, "test").write(data.resolve("state"));
        return Files.writeString(newer.resolve("rows"), rows);
    }

    /** Returns the command that a load prints for undoing it, as arguments of {@link #snapshot}. */
    private String[] load(String name) throws IOException {
        var undo =
                Pattern.compile("To undo this: .* snapshot (load \\S+) --data-dir")
                        .matcher(new StoreSnapshotRepository(data).load(name, 0, false));
        assertThat(undo.find()).isTrue();
        return undo.group(1).split(" ");
    }

    @Test
    void everyLoadCanBeUndoneUntilTheUserFreesTheSpace() throws IOException {
        snapshot("save", "one");
        Files.writeString(volume.resolve("rows"), "first");
        var newer = newerVolume("only here");
        var undoFirst = load("one");
        assertThat(volume.resolve("rows")).hasContent("saved");
        assertThat(DataDirectoryLayout.children(volume.getParent())).containsExactly("pvc-1");
        Files.writeString(volume.resolve("rows"), "second");
        var undoSecond = load("one");

        snapshot(undoFirst);
        assertThat(volume.resolve("rows")).hasContent("first");
        assertThat(newer).hasContent("only here");
        snapshot(undoSecond);
        assertThat(volume.resolve("rows")).hasContent("second");
        assertThat(newer).doesNotExist();

        assertThat(run(data, new SnapshotCommand(), "save", undoFirst[1])).isNotZero();
        snapshot("delete", "--replaced");
        snapshot("load", "one", "--discard");
        assertThat(DataDirectoryLayout.children(data.resolve("snapshots"))).containsExactly("one");
        assertThat(DataDirectoryLayout.children(data.resolve("nodes/node-1")))
                .noneMatch(name -> name.contains("replaced"));
    }

    @Test
    void aSnapshotWithoutVolumesLeavesNoClaimWithoutADirectoryAndCanBeUndone() throws IOException {
        snapshot("save", "one", "--without-volumes");
        FileTrees.delete(volume);
        var newer = newerVolume("only here");

        var undo = load("one");
        assertThat(DataDirectoryLayout.children(volume.getParent())).containsExactly("pvc-1");
        Files.writeString(volume.resolve("rows"), "later");
        load("one");

        snapshot(undo);
        assertThat(newer).hasContent("only here");
        assertThat(volume.resolve("rows")).hasContent("later");
    }

    @Test
    void aRestoreKeepsWhatItReplacesBeyondTheNextOne() throws Exception {
        var file = backUp().toString();
        var newer = newerVolume("only here");
        for (int i = 0; i < 2; i++) {
            assertThat(run(data, new RestoreCommand(), file, "--force")).isZero();
        }
        assertThat(newer).doesNotExist();

        snapshot("load", "replaced-1");
        assertThat(newer).hasContent("only here");
    }

    @Test
    @Tag("integration")
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "needs root")
    void aLoadKeepsTheVolumesIfTheSnapshotsAreOnAnotherFileSystem() throws IOException {
        var disk = Files.createDirectory(data.resolve("snapshots")).toString();
        ExternalCommand.of("mount", "-t", "tmpfs", "tmpfs", disk)
                .run(Duration.ofMinutes(1))
                .orThrow();
        try {
            snapshot("save", "one");
            var newer = newerVolume("only here");
            var undo = load("one");
            assertThat(newer).doesNotExist();

            snapshot(undo);
            assertThat(newer).hasContent("only here");
        } finally {
            ExternalCommand.of("umount", disk).run(Duration.ofMinutes(1)).orThrow();
        }
    }

    @Test
    void theEmptyStoreForAMigrationDisplacesNoVolume() throws IOException {
        var empty = directory.resolve("empty.backup");
        StoreBackup.take(new MvccStore(), empty);

        assertThat(run(data, new RestoreCommand(), empty.toString(), "--force")).isZero();

        assertThat(volume.resolve("rows")).hasContent("saved");
    }

    @Test
    void aStoppedClusterOnEtcdNeitherSavesNorLoadsItsOldStore() throws IOException {
        snapshot("save", "one");
        var config = new ConfigFile(data);
        config.write(config.read().with(Map.of(ClusterSetting.ETCD_SERVERS, "http://127.0.0.1:1")));
        Files.writeString(volume.resolve("rows"), "later");

        assertThat(run(data, new SnapshotCommand(), "save", "two")).isNotZero();
        assertThat(run(data, new SnapshotCommand(), "load", "one")).isNotZero();
        assertThat(volume.resolve("rows")).hasContent("later");
    }

    @Test
    void aDirectoryWithVolumesStartsOnlyWhereTheyPointTo() throws Exception {
        check.requireLocation();
        var file = backUp();
        var moved = Files.move(data, directory.resolve("moved"));
        var there = new ExistingClusterCheck(new DataDirectoryLayout(moved));

        assertThatThrownBy(there::requireLocation).hasMessageContaining("was moved from " + data);
        Files.createSymbolicLink(data, moved);
        there.requireLocation();
        Files.delete(data);
        Files.createDirectory(data);
        assertThatThrownBy(there::requireLocation).hasMessageContaining("was copied from " + data);

        assertThat(run(moved, new RestoreCommand(), file.toString(), "--force")).isZero();
        there.requireLocation();
    }

    @Test
    void aSnapshotLoadsOverADamagedStoreAndALostEncryptionKey() throws IOException {
        snapshot("save", "one");
        var keys = Files.readString(data.resolve("pki/encryption.yaml"));
        Files.delete(data.resolve("pki/encryption.yaml"));
        try (var files = Files.walk(data.resolve("state"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, "damaged");
            }
        }

        snapshot("load", "one");

        assertThat(store(data).view().value(VOLUME_KEY)).isNotNull();
        assertThat(store(data).revision())
                .isGreaterThan(RestoredClusterState.DEFAULT_REVISION_BUMP);
        assertThat(data.resolve("pki/encryption.yaml")).hasContent(keys);
        assertThat(data.resolve("snapshots/replaced-1/damaged-state")).isNotEmptyDirectory();
        assertThat(data.resolve("snapshots/replaced-1/nodes/node-1/volumes/pvc-1/rows")).exists();
    }

    @Test
    void aSaveThatWasCutBetweenItsRenamesLeavesThePreviousSnapshot() throws IOException {
        snapshot("save", "one");
        Files.move(data.resolve("snapshots/one"), data.resolve("snapshots/.one.old"));

        assertThat(new StoreSnapshotRepository(data).names()).containsExactly("one");
        snapshot("load", "one", "--discard");
        snapshot("save", "one");
        assertThat(DataDirectoryLayout.children(data.resolve("snapshots"))).containsExactly("one");
    }

    private Path backUp() throws Exception {
        var file = directory.resolve("backup");
        try (var archive = BackupArchive.in(data)) {
            new SnapshotWriter(data).write(archive.directory(), null, true, _ -> {});
            archive.pack(file);
        }
        return file;
    }

    @Test
    void aBackupRestoresItsVolumesIntoAnotherDataDirectory() throws Exception {
        var mode = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(volume.resolve("rows"), mode);
        var other = directory.resolve("other");

        assertThat(run(other, new RestoreCommand(), backUp().toString())).isZero();

        var moved = other.resolve("nodes/node-1/volumes/pvc-1");
        assertThat(moved.resolve("rows")).hasContent("saved");
        assertThat(Files.getPosixFilePermissions(moved.resolve("rows"))).isEqualTo(mode);
        assertThat(store(other).view().value(VOLUME_KEY))
                .asString(UTF_8)
                .contains(moved.toString());
        new ExistingClusterCheck(new DataDirectoryLayout(other)).requireKeysAndMetadata();
    }

    @Test
    void aBackupWithADamagedVolumeChangesNothing() throws Exception {
        var file = backUp();
        int at = Files.readString(file, ISO_8859_1).lastIndexOf("saved");
        try (var backup = new RandomAccessFile(file.toFile(), "rw")) {
            backup.seek(at);
            backup.write('S');
        }
        Files.writeString(volume.resolve("rows"), "later");

        assertThat(run(data, new RestoreCommand(), file.toString(), "--force")).isNotZero();

        assertThat(volume.resolve("rows")).hasContent("later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pki/encryption.yaml", "pki/sa.key", "pki", "metadata.yaml", "state"})
    void aStartIsRefusedIfAPartOfTheClusterIsLost(String lost) throws IOException {
        check.requireKeysAndMetadata();
        check.requireStore();
        FileTrees.delete(data.resolve(lost));

        assertThatThrownBy(
                        () -> {
                            check.requireKeysAndMetadata();
                            check.requireStore();
                        })
                .hasMessageContainingAll(
                        "the cluster exists", Path.of(lost).getFileName().toString(), "restore");
    }

    /** Earlier releases wrote neither a manifest nor any entry but these two. */
    @Test
    void aBackupAndASnapshotWithoutAManifestStillLoad() throws Exception {
        snapshot("save", "one");
        Files.delete(data.resolve("snapshots/one/snapshot.json"));
        var file = directory.resolve("old");
        ExternalCommand.of(
                        "tar",
                        "--xattrs",
                        "--create",
                        "--format=posix",
                        "--sparse",
                        "--file=" + file,
                        "state",
                        "nodes")
                .in(data.resolve("snapshots/one"))
                .run(Duration.ofMinutes(1))
                .orThrow();
        Files.write(file, Sha256.of(Files.readAllBytes(file)), StandardOpenOption.APPEND);

        Files.writeString(volume.resolve("rows"), "later");
        snapshot("load", "one");
        assertThat(volume.resolve("rows")).hasContent("saved");

        Files.writeString(volume.resolve("rows"), "later");
        assertThat(run(data, new RestoreCommand(), file.toString(), "--force")).isZero();
        assertThat(volume.resolve("rows")).hasContent("saved");
    }
}
