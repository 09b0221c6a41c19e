package dev.kaptan.cli.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.command.save.BackupCommand;
import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.save.SnapshotCommand;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.RestoredStoreAdapter;
import dev.kaptan.standalone.snapshot.SnapshotWriter;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.SharedRsaKeys;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests what a restore or an export takes along from a stopped cluster of {@code kaptan init}. */
@EnabledOnOs(OS.LINUX)
@ExtendWith(SharedRsaKeys.class)
class RestoredIdentityTest {
    private static final String UID = "11111111-2222-3333-4444-555555555555";
    private static final String VOLUME = "nodes/alpha/volumes/pvc-1";
    private static final ServiceNetwork SERVICES =
            new ServiceNetwork(IpPrefix.parseIpv4("172.24.0.0/24"));

    @TempDir Path directory;
    private Path original;
    private Path copy;
    private Path file;

    @BeforeEach
    void createCluster() throws IOException {
        original = directory.resolve("original");
        copy = directory.resolve("copy");
        file = directory.resolve("file");
        DataDirectoryMarker.claim(original);
        Files.writeString(
                Files.createDirectories(original.resolve(VOLUME)).resolve("rows"), "saved");
        new ClusterRootKeys(original).createMissing(Instant.now(), true);
        ClusterMetadata.update(
                original,
                metadata -> metadata.withNodeName("alpha").withServiceCidr("172.20.0.0/16"));
        var store = new MvccStore();
        try (var objects = new StoredObjects(store, original)) {
            // Everything is encrypted, as with the resource *.* in an EncryptionConfiguration.
            Map.of(
                            "persistentvolumes/pvc-1",
                            "{'spec':{'local':{'path':'" + original.resolve(VOLUME) + "'}}}",
                            "minions/alpha",
                            "{'metadata':{'name':'alpha'},'spec':{'podCIDR':'10.250.0.0/24'}}",
                            "services/specs/default/dns",
                            "{'spec':{'clusterIPs':['172.20.0.10']}}",
                            "services/specs/default/web",
                            "{'spec':{'clusterIPs':['172.20.7.10'],'externalIPs':['192.0.2.1']}}",
                            "services/specs/default/any",
                            "{'spec':{'ports':[{'nodePort':30001}]}}",
                            "services/specs/default/chosen",
                            """
                            {'metadata':{'managedFields':[{'k:{\\'port\\':80,\\'protocol\\':\\'TCP\\'}':{'f:nodePort':{}}}]},
                             'spec':{'ports':[{'port':80,'protocol':'TCP','nodePort':30002},
                                              {'port':80,'protocol':'UDP','nodePort':30003}]}}
                            """,
                            "pods/default/web",
                            "{'metadata':{'uid':'"
                                    + UID
                                    + "'},'spec':{'nodeName':'alpha'},'status':{'phase':'Running','podIP':'10.250.0.2','containerStatuses':[{'ready':true,'restartCount':3}]}}",
                            "configmaps/default/owned",
                            "{'metadata':{'ownerReferences':[{'uid':'" + UID + "'}]}}",
                            "secrets/default/login",
                            "{'data':{'password':'czNjcmV0'}}",
                            "secrets/kube-system/bootstrap-token-abcdef",
                            "{'data':{}}")
                    .forEach((name, json) -> {
                        var key = "/registry/" + name;
                        var value =
                                objects.cipher().seal(key, json.replace('\'', '"').getBytes(UTF_8));
                        store.apply(
                                new KvOperation.Put(
                                        key.getBytes(UTF_8), value, 0, false, false, false));
                    });
        }
        store.apply(
                new KvOperation.Put(
                        "/registry/masterleases/192.0.2.1".getBytes(UTF_8),
                        "{}".getBytes(UTF_8),
                        0,
                        false,
                        false,
                        false));
        RestoredClusterState.of(store, 1, "test").write(original.resolve("state"));
        new StoreTopology(original).record(1);
    }

    @AfterEach
    void releaseRange() throws IOException {
        ServiceCidrAllocator.of(copy).release();
    }

    private static int run(Path dataDirectory, Object command, String... args) {
        return new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(
                        Stream.concat(
                                        Stream.of(args),
                                        Stream.of("--data-dir", dataDirectory.toString()))
                                .toArray(String[]::new));
    }

    private void restoreBackup() throws Exception {
        try (var archive = BackupArchive.in(original)) {
            new SnapshotWriter(original).write(archive.directory(), null, true, _ -> {});
            archive.pack(file);
        }
        assertThat(run(copy, new RestoreCommand(), file.toString())).isZero();
    }

    private void start() throws IOException {
        new RestoredStoreAdapter(
                        new ClusterOptions(
                                copy,
                                6443,
                                2379,
                                1,
                                1,
                                new NodeEngine.Docker("unix:///none"),
                                SERVICES,
                                null))
                .adapt();
    }

    private String read(String name, String pointer) throws IOException {
        try (var objects =
                new StoredObjects(new MemberDataDirectory(copy.resolve("state")).read(), copy)) {
            var found = objects.under(name);
            return found.isEmpty()
                    ? "absent"
                    : objects.read(found.getFirst()).at(pointer).asString("");
        }
    }

    private void copyKeys() throws IOException {
        Files.copy(original.resolve("pki/encryption.yaml"), copy.resolve("pki/encryption.yaml"));
    }

    @Test
    void aCopySharesNoVolumeAddressOrContainerWithTheOriginal() throws Exception {
        restoreBackup();
        assertThatThrownBy(this::start).hasMessageContaining("copy pki/encryption.yaml");
        copyKeys();

        start();

        assertThat(ClusterMetadata.read(copy).nodeName()).isEqualTo("alpha");
        assertThat(read("persistentvolumes/", "/spec/local/path"))
                .isEqualTo(copy.resolve(VOLUME).toString());
        assertThat(copy.resolve(VOLUME).resolve("rows")).hasContent("saved");
        assertThat(read("minions/", "/spec/podCIDR")).isEmpty();
        assertThat(read("services/specs/default/dns", "/spec/clusterIPs/0"))
                .isEqualTo("172.24.0.10");
        assertThat(read("services/specs/default/web", "/spec/clusterIPs/0"))
                .isEqualTo("172.24.0.254");
        assertThat(read("services/specs/default/web", "/spec/externalIPs/0"))
                .isEqualTo("192.0.2.1");
        assertThat(read("masterleases/", "")).isEqualTo("absent");
        assertThat(read("pods/", "/status/podIP")).isEmpty();
        assertThat(read("pods/", "/status/containerStatuses/0/ready")).isEqualTo("false");
        assertThat(read("pods/", "/status/containerStatuses/0/restartCount")).isEqualTo("3");
        var uid = read("pods/", "/metadata/uid");
        assertThat(uid)
                .isNotEqualTo(UID)
                .isEqualTo(read("configmaps/", "/metadata/ownerReferences/0/uid"));
        start();
        assertThat(read("pods/", "/metadata/uid")).as("after a second start").isEqualTo(uid);
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "needs root")
    void aCopyHasEmptyDirsOnlyUnderItsOwnPodUids() throws Exception {
        for (var uid : List.of(UID, "0123456789abcdef")) { // the second is of a static Pod
            Files.createDirectories(
                    original.resolve(
                            "nodes/alpha/pods/" + uid + "/volumes/kubernetes.io~empty-dir/cache"));
        }
        restoreBackup();
        copyKeys();
        start();

        assertThat(copy.resolve("nodes/alpha/empty-dirs").toFile().list())
                .containsExactly(read("pods/", "/metadata/uid") + "_cache");
    }

    @Test
    void aSnapshotFromBeforeTheFirstStartIsAdaptedToo() throws Exception {
        restoreBackup();
        copyKeys();
        assertThat(run(copy, new SnapshotCommand(), "save", "early")).isZero();
        start();

        assertThat(run(copy, new SnapshotCommand(), "load", "early")).isZero();
        start();

        assertThat(read("pods/", "/metadata/uid")).isNotEqualTo(UID);
        assertThat(read("services/specs/default/dns", "/spec/clusterIPs/0"))
                .isEqualTo("172.24.0.10");
    }

    @Test
    void anExportNeedsItsPassphraseButNoKeyOfTheOriginal() throws Exception {
        var right =
                "--passphrase-file="
                        + Files.writeString(directory.resolve("right"), "open sesame\n");
        var wrong = "--passphrase-file=" + Files.writeString(directory.resolve("wrong"), "guess");
        assertThat(run(original, new SnapshotCommand(), "export", file.toString(), right)).isZero();
        assertThat(Files.readString(file, ISO_8859_1))
                .doesNotContain("czNjcmV0", "bootstrap-token");

        assertThat(run(copy, new RestoreCommand(), file.toString(), wrong)).isNotZero();
        assertThat(copy).doesNotExist();
        assertThat(run(copy, new RestoreCommand(), file.toString(), right)).isZero();

        assertThat(read("secrets/default/login", "/data/password")).isEqualTo("czNjcmV0");
        assertThat(read("services/specs/default/any", "/spec/ports/0/nodePort"))
                .matches("3\\d{4}")
                .isNotIn("30001", "30002");
        assertThat(read("services/specs/default/chosen", "/spec/ports/0/nodePort"))
                .isEqualTo("30002");
        assertThat(read("services/specs/default/chosen", "/spec/ports/1/nodePort"))
                .isNotIn("", "30003");
        assertThat(
                        BackupEncryptionKeys.of(
                                new MemberDataDirectory(copy.resolve("state")).read().view()))
                .isEqualTo(
                        EncryptionConfigEditor.keyNamesIn(
                                Files.readString(copy.resolve("pki/encryption.yaml"))))
                .doesNotContainAnyElementsOf(
                        EncryptionConfigEditor.keyNamesIn(
                                Files.readString(original.resolve("pki/encryption.yaml"))));
    }

    @Test
    void pathsBeyondPathMaxSurviveABackupAndAnInterruptedLoad() throws Exception {
        var list = "find . -printf '%d|%f|%y|%m|%n|%l\\n' | LC_ALL=C sort";
        shell(
                original.resolve(VOLUME),
                """
                p=$(printf 'level/%.0s' $(seq 510)); mkdir -p $p; ln rows ${p}link; ln -s /etc/passwd ${p}absolute
                mkdir -p new/$p; mv level new/$p; mv new/* .; rmdir new
                """);
        try {
            restoreBackup();
            assertThat(shell(copy.resolve(VOLUME), list))
                    .contains("1021|link|f|")
                    .isEqualTo(shell(original.resolve(VOLUME), list));

            Files.move(
                    copy.resolve("nodes/alpha/volumes"),
                    copy.resolve("nodes/alpha/volumes.restoring"));
            new VolumeData(copy).replacer().finish();

            assertThat(copy.resolve("nodes/alpha")).isEmptyDirectory();
        } finally {
            shell(directory, "rm -rf original/nodes copy/nodes");
        }
    }

    @Test
    void aBackupOrAnExportReplacesOnlyAnEarlierOne() throws Exception {
        var keys = original.resolve("pki/encryption.yaml");
        var before = Files.readString(keys);
        var member = "--member-dir=" + original.resolve("state");

        assertThat(
                        run(
                                original,
                                new SnapshotCommand(),
                                "export",
                                keys.toString(),
                                "--no-passphrase"))
                .isNotZero();
        assertThat(run(original, new BackupCommand(), keys.toString(), member)).isNotZero();

        assertThat(keys).hasContent(before);
        Files.createFile(file); // as mktemp leaves it
        for (int round = 0; round < 2; round++) {
            assertThat(
                            run(
                                    original,
                                    new BackupCommand(),
                                    file.toString(),
                                    member,
                                    "--without-keys"))
                    .isZero();
            assertThat(
                            run(
                                    original,
                                    new SnapshotCommand(),
                                    "export",
                                    file.toString(),
                                    "--no-passphrase"))
                    .isZero();
        }
    }

    @Test
    void aBackupReplacesOnlyAnEarlierBackup() throws Exception {
        restoreBackup();
        BackupArchive.requireReplaceable(file);
        var ofEtcd =
                ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN).putInt(16, 0xED0CDAED);
        BackupArchive.requireReplaceable(Files.write(directory.resolve("etcd.db"), ofEtcd.array()));

        shell(directory, "echo text > state; tar -cf app.tar state");
        for (var name : List.of("app.tar", "state")) {
            assertThatThrownBy(() -> BackupArchive.requireReplaceable(directory.resolve(name)))
                    .hasMessageContaining("exists and is not a backup");
        }
    }

    private static String shell(Path where, String script) {
        return ExternalCommand.of("sh", "-ec", script)
                .in(where)
                .run(Duration.ofMinutes(1))
                .orThrow();
    }
}
