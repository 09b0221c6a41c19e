package dev.kaptan.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.save.SnapshotCommand;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.snapshot.SnapshotWriter;
import dev.kaptan.standalone.snapshot.volumes.OutdatedPods;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.SharedRsaKeys;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests which volumes a stopped cluster saves, and what a copy does about the others. */
@EnabledOnOs(OS.LINUX)
@ExtendWith(SharedRsaKeys.class)
class SavedVolumesTest {

    private static final String UID = "11111111-2222-3333-4444-555555555555";
    private static final String EMPTY_DIRS =
            "nodes/node-1/pods/" + UID + "/volumes/kubernetes.io~empty-dir/";
    private static final String INVENTORY = "configmaps/kube-system/kaptan-manifests";

    @TempDir private Path directory;
    private Path original;
    private Path copy;
    private Path file;
    private final MvccStore store = new MvccStore();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void createDirectory() throws IOException {
        original = directory.resolve("original");
        copy = directory.resolve("copy");
        file = directory.resolve("file");
        DataDirectoryMarker.claim(original);
        new ClusterRootKeys(original).createMissing(Instant.now(), false);
        var config = new ConfigFile(original);
        config.write(config.read().with(Map.of(ClusterSetting.MANIFESTS, "/deploy")));
        new StoreTopology(original).record(1);
    }

    private void put(String name, String json) {
        var value = json.replace('\'', '"').replace("DATA", original.toString()).getBytes(UTF_8);
        store.apply(
                new KvOperation.Put(
                        ("/registry/" + name).getBytes(UTF_8), value, 0, false, false, false));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(original.resolve(path).getParent());
        Files.writeString(original.resolve(path), text);
    }

    private void backUp() throws Exception {
        RestoredClusterState.of(store, 1, "test").write(original.resolve("state"));
        try (var archive = BackupArchive.in(original)) {
            new SnapshotWriter(original)
                    .write(
                            archive.directory(),
                            null,
                            true,
                            warning -> {
                                assertThat(archive.directory()).isEmptyDirectory();
                                warnings.add(warning);
                            });
            archive.pack(file);
        }
    }

    private static int run(Path dataDirectory, Object command, String... args) {
        return new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(
                        Stream.concat(Stream.of(args), Stream.of("--data-dir=" + dataDirectory))
                                .toArray(String[]::new));
    }

    private int restore(Path into, String flag) {
        return run(into, new RestoreCommand(), file.toString(), flag);
    }

    private static void start(Path data) throws IOException {
        new OutdatedPods(new DataDirectoryLayout(data)).replace(new NodeEngine.Simulated());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'local':{'path':'DATA/nodes/node-1/volumes/pvc-1'} | false
                    'local':{'path':'DATA/nodes/node-1/volumes/mine'}  | false
                    'local':{'path':'/var/nodes/other/volumes/pvc-1'}  | true
                    'local':{'path':'/var/nodes/node-1/volumes/mine'}  | true
                    'local':{'path':'/mnt/disk'}                       | true
                    'hostPath':{'path':'/srv/data'}                    | true
                    'nfs':{'server':'192.0.2.1','path':'/'}            | true
                    'csi':{'driver':'a','volumeHandle':'b'}            | true
                    'aFutureType':{}                                   | true
                    """)
    void aPersistentVolumeIsCopiedOrTheUserIsAsked(String source, boolean shared) throws Exception {
        write("nodes/node-1/volumes/mine/rows", "saved");
        put("persistentvolumes/data", "{'metadata':{'name':'data'},'spec':{" + source + "}}");
        backUp();

        assertThat(warnings)
                .hasSize(shared ? 1 : 0)
                .allMatch(line -> line.contains("PersistentVolume data"));
        assertThat(restore(copy, "--force") != 0).as("refused").isEqualTo(shared);
        assertThat(Files.exists(copy)).isNotEqualTo(shared);
        assertThat(run(copy, new RestoreCommand(), file.toString(), "--force", "--share-volumes"))
                .isZero();
        assertThat(restore(original, "--force")).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'hostPath':{'path':'/srv'}            | false | hostPath /srv
                    'hostPath':{'path':'/srv'}            | true  | ""
                    'nfs':{'path':'/a'}                   | false | nfs /a
                    'nfs':{'path':'/a','readOnly':true}   | false | ""
                    'emptyDir':{}                         | false | ""
                    'persistentVolumeClaim':{}            | false | ""
                    """)
    void soIsAVolumeInAPodTemplate(String source, boolean readOnly, String shared)
            throws Exception {
        put(
                "cronjobs/default/a",
                "{'spec':{'jobTemplate':{'spec':{'template':{'spec':{'volumes':[{'name':'v',%s}],'initContainers':[{'volumeMounts':[{'name':'v','readOnly':%s}]}]}}}}}}"
                        .formatted(source, readOnly));
        backUp();

        assertThat(SavedCluster.read(file).externalVolumes(copy)).hasToString(shared);
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "needs root")
    void emptyDirsReturnAtTheStartAfterALoad() throws Exception {
        write(EMPTY_DIRS + "cache/rows", "saved");
        backUp();
        write(EMPTY_DIRS + "cache/rows", "later");
        write(EMPTY_DIRS + "newer/rows", "later");

        assertThat(restore(original, "--force")).isZero();
        assertThat(run(original, new SnapshotCommand(), "save", "before-the-start")).isZero();
        for (int i = 0; i < 2; i++) {
            start(original);
            start(original);
            assertThat(original.resolve(EMPTY_DIRS).toFile().list()).containsExactly("cache");
            assertThat(original.resolve(EMPTY_DIRS + "cache/rows")).hasContent("saved");
            write(EMPTY_DIRS + "cache/rows", "later");
            assertThat(run(original, new SnapshotCommand(), "load", "before-the-start")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--without-volumes=false", "--without-volumes"})
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "needs root")
    void theEmptyDirOfANewerPodReturnsWhenALoadIsUndone(String flag) throws Exception {
        put("namespaces/default", "{}");
        backUp();
        assertThat(run(original, new SnapshotCommand(), "save", "early", flag)).isZero();
        put("pods/default/a", "{'metadata':{'uid':'%s'}}".formatted(UID));
        FileTrees.delete(original.resolve("state"));
        backUp();
        write(EMPTY_DIRS + "cache/rows", "only here");

        assertThat(run(original, new SnapshotCommand(), "load", "early")).isZero();
        start(original);
        assertThat(original.resolve(EMPTY_DIRS + "cache")).doesNotExist();

        assertThat(run(original, new SnapshotCommand(), "load", "replaced-1")).isZero();
        start(original);
        assertThat(original.resolve(EMPTY_DIRS + "cache/rows")).hasContent("only here");
    }

    @ParameterizedTest
    @CsvSource({"node-1, 0", "worker, 1"})
    void aSaveWarnsOfTheNodesOfOtherHosts(String node, int expected) throws Exception {
        var config = new ConfigFile(original);
        config.write(
                config.read()
                        .with(Map.of(ClusterSetting.APISERVER_ADVERTISE_ADDRESS, "192.0.2.1")));
        put("minions/" + node, "{'metadata':{'name':'%s'}}".formatted(node));

        backUp();

        assertThat(warnings).hasSize(expected).allMatch(line -> line.contains("other hosts"));
    }

    @Test
    @Tag("integration")
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "needs root")
    void aCopyOnAFullDiskSaysSo() throws Exception {
        write("nodes/node-1/volumes/pvc-1/rows", "row\n".repeat(1 << 20));
        backUp();
        var disk = Files.createDirectory(directory.resolve("disk")).toString();
        var timeout = Duration.ofMinutes(1);
        ExternalCommand.of("mount", "-t", "tmpfs", "-o", "size=2m", "tmpfs", disk)
                .run(timeout)
                .orThrow();
        try {
            var errors = new StringWriter();
            int exitCode =
                    new CommandLine(new RestoreCommand())
                            .setErr(new PrintWriter(errors))
                            .execute(file.toString(), "--data-dir=" + disk + "/copy");

            assertThat(exitCode).isNotZero();
            assertThat(errors.toString()).contains("has no space for the volumes");
        } finally {
            ExternalCommand.of("umount", disk).run(timeout).orThrow();
        }
    }

    @Test
    void aVolumeThatAppearsOrDisappearsRepeatsTheCopy() throws IOException {
        write("nodes/node-1/volumes/old/rows", "");
        var volumes = original.resolve("nodes/node-1/volumes");
        var moments = new ArrayList<List<String>>();

        new VolumeData(original)
                .copyTo(
                        copy,
                        new VolumeData.Moment() {
                            @Override
                            public void begin() throws IOException {
                                if (moments.isEmpty()) {
                                    Files.move(volumes.resolve("old"), volumes.resolve("new"));
                                }
                            }

                            @Override
                            public void end() throws IOException {
                                moments.add(DataDirectoryLayout.children(volumes));
                            }
                        });

        assertThat(moments).hasSize(2);
        assertThat(DataDirectoryLayout.children(copy.resolve("nodes/node-1/volumes")))
                .isEqualTo(moments.getLast());
    }

    @Test
    void onlyAClusterWithTheSameManifestsMayPruneWhatTheyHaveCreated() throws Exception {
        put(INVENTORY, "{}");
        put(INVENTORY + "-of-a-user", "{}");
        backUp();

        assertThat(restore(copy, "--force")).isZero();
        assertThat(restore(original, "--force")).isZero();

        assertThat(
                        StoredObjects.under(
                                new MemberDataDirectory(copy.resolve("state")).read(), INVENTORY))
                .map(StoredObjects::key)
                .containsExactly("/registry/" + INVENTORY + "-of-a-user");
        assertThat(
                        StoredObjects.under(
                                new MemberDataDirectory(original.resolve("state")).read(),
                                INVENTORY))
                .hasSize(2);
    }

    @Test
    void theNextBackupDeletesWhatAKilledExportHasLeft() throws Exception {
        var output = Files.createDirectory(directory.resolve("output"));
        var killed = Files.createDirectories(original.resolve("snapshots/.backup-2147483647"));
        Files.writeString(killed.resolve("output"), output.resolve("a").toString());
        for (var name : List.of("a", "a.new", "a.2.new", "a.1234567890123456789.new")) {
            Files.createFile(output.resolve(name));
        }

        backUp();

        assertThat(DataDirectoryLayout.children(output)).containsExactly("a", "a.2.new", "a.new");
        assertThat(killed).doesNotExist();
    }
}
