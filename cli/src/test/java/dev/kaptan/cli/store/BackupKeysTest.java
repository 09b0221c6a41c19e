package dev.kaptan.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.command.save.BackupCommand;
import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.snapshot.SealedKeys;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;
import dev.kaptan.testing.SharedRsaKeys;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Tests that a backup alone brings back the Secrets of a stopped cluster. */
@Tag("integration")
@ExtendWith(SharedRsaKeys.class)
class BackupKeysTest {

    private static final String SECRET = "/registry/secrets/default/login";
    private static final String PLAIN = "{\"data\":{\"password\":\"czNjcmV0\"}}";

    @TempDir private static Path directory;
    private static Path original;
    private static Path file;
    private static String passphrase;

    @TempDir private Path scratch;
    private final StringWriter errors = new StringWriter();

    @BeforeAll
    static void backUp() throws IOException {
        original = directory.resolve("original");
        DataDirectoryMarker.claim(original);
        new ClusterRootKeys(original).createMissing(Instant.now(), true);
        var store = new MvccStore();
        try (var objects = new StoredObjects(store, original)) {
            store.apply(
                    new KvOperation.Put(
                            SECRET.getBytes(UTF_8),
                            objects.cipher().seal(SECRET, PLAIN.getBytes(UTF_8)),
                            0,
                            false,
                            false,
                            false));
        }
        RestoredClusterState.of(store, 1, "test").write(original.resolve("state"));
        RestoredClusterState.of(store, 1, "test").write(directory.resolve("members/a"));
        passphrase =
                "--passphrase-file="
                        + Files.writeString(directory.resolve("passphrase"), "only a test\r\n");
        file = directory.resolve("backup");
        assertThat(
                        new CommandLine(new BackupCommand())
                                .execute(
                                        file.toString(),
                                        "--member-dir=" + original.resolve("state"),
                                        passphrase))
                .isZero();
    }

    private int run(Object command, Object... args) {
        return new CommandLine(command)
                .setErr(new PrintWriter(errors))
                .execute(Stream.of(args).map(String::valueOf).toArray(String[]::new));
    }

    private static List<String> secrets(Path store, Path dataDirectory) throws IOException {
        try (var objects =
                new StoredObjects(new MemberDataDirectory(store).read(), dataDirectory)) {
            return objects.readAll("secrets/", null).stream().map(String::valueOf).toList();
        }
    }

    @Test
    void aNewDirectoryGetsTheSecretsAndTheAuthoritiesOnlyWithThePassphrase() throws IOException {
        var data = scratch.resolve("data");
        var wrong = "--passphrase-file=" + Files.writeString(scratch.resolve("wrong"), "wrong");
        assertThat(run(new RestoreCommand(), file, "--data-dir=" + data)).isNotZero();
        assertThat(run(new RestoreCommand(), file, "--data-dir=" + data, wrong)).isNotZero();
        assertThat(errors.toString())
                .contains("KAPTAN_PASSPHRASE", "--without-keys", "the passphrase is wrong");
        assertThat(data).doesNotExist();

        assertThat(run(new RestoreCommand(), file, "--data-dir=" + data, passphrase)).isZero();

        assertThat(secrets(data.resolve("state"), data)).containsExactly(PLAIN);
        assertThat(new ClusterRootKeys(data).readAll())
                .isEqualTo(new ClusterRootKeys(original).readAll());
        assertThat(run(new RestoreCommand(), file, "--data-dir=" + data, "--force"))
                .as("it has the keys now")
                .isZero();
    }

    @Test
    void anotherClusterKeepsItsOwnKeysAndGetsThoseOfTheSecrets() throws IOException {
        DataDirectoryMarker.claim(scratch);
        var keys = new ClusterRootKeys(scratch);
        keys.createMissing(Instant.now(), true);
        Files.delete(scratch.resolve("pki/ca.key"));
        var own = keys.readAll();

        assertThat(run(new RestoreCommand(), file, "--data-dir=" + scratch, passphrase)).isZero();

        assertThat(secrets(scratch.resolve("state"), scratch)).containsExactly(PLAIN);
        var now = keys.readAll();
        assertThat(EncryptionConfigEditor.writingKeyNamesIn(now.remove("encryption.yaml")))
                .isEqualTo(EncryptionConfigEditor.writingKeyNamesIn(own.remove("encryption.yaml")));
        assertThat(now).as("no key that does not fit its certificate").isEqualTo(own);
    }

    @Test
    void theBackupOfAMemberNeedsTheKeysOfItsGatewaysOrAFlag() throws IOException {
        var backup = scratch.resolve("backup");
        var member = "--member-dir=" + directory.resolve("members/a");
        assertThat(run(new BackupCommand(), backup, member, passphrase)).isNotZero();
        assertThat(errors.toString()).contains("--encryption-provider-config", "--without-keys");
        assertThat(scratch).isEmptyDirectory();

        assertThat(run(new BackupCommand(), backup, member, "--without-keys")).isZero();
        assertThat(new BackupFile(backup).verify().keys()).isOne();

        var option = "--encryption-provider-config=";
        assertThat(
                        run(
                                new BackupCommand(),
                                backup,
                                member,
                                passphrase,
                                option + original.resolve("pki/encryption.yaml")))
                .isZero();
        assertThat(
                        run(
                                new RestoreCommand(),
                                backup,
                                "--member-dir=" + scratch.resolve("a"),
                                "--cluster-token=b"))
                .isZero();
        assertThat(
                        run(
                                new RestoreCommand(),
                                backup,
                                passphrase,
                                option + scratch.resolve("pki/encryption.yaml")))
                .isZero();
        assertThat(secrets(scratch.resolve("a"), scratch)).containsExactly(PLAIN);
    }

    @Test
    void theKeysBesideASnapshotOfEtcdRestoreAlone() throws IOException {
        var keys =
                Files.writeString(
                        scratch.resolve("etcd.db.keys"),
                        SealedKeys.in(SnapshotFile.open(file)).toJson());
        var data = scratch.resolve("data");

        assertThat(run(new RestoreCommand(), keys, "--data-dir=" + data, passphrase)).isZero();

        assertThat(secrets(original.resolve("state"), data)).containsExactly(PLAIN);
        assertThat(data.resolve("state")).doesNotExist();
    }
}
