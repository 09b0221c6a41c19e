package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.command.hosts.SecretsCommand;
import dev.kaptan.cli.command.save.BackupCommand;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
import dev.kaptan.standalone.store.EtcdStoreFactory;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.state.node.StateNode;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Tests that, with default settings, Secrets cannot be read from a stolen disk or backup. */
@Tag("integration")
class SecretEncryptionTest {

    private static final String PASSWORD = "correct horse battery staple";

    private static InProcessCluster cluster;

    @TempDir static Path directory;
    private static KubernetesClient client;
    private static StateNode store;
    private static ClusterPki pki;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                InProcessCluster.scripted(
                        directory,
                        ContainerScript.runningForever(),
                        Map.of("kaptan.state.snapshot-every", "1MB"),
                        starting -> starting.components.start());
        pki = cluster.scripted().settings.pki();
        store = cluster.scripted().preset.members().findFirst().orElseThrow();
        client = cluster.client();
        Files.createDirectories(directory.resolve("run"));
        new StoreEndpointsFile(directory).write(cluster.scripted().settings.options().store(pki));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static void create(String name) {
        create(name, PASSWORD);
    }

    private static void create(String name, String password) {
        client.resource(
                        new SecretBuilder()
                                .withNewMetadata()
                                .withNamespace("default")
                                .withName(name)
                                .endMetadata()
                                .addToStringData("password", password)
                                .build())
                .create();
    }

    private static String read(String name) {
        Secret secret = client.secrets().inNamespace("default").withName(name).get();
        return new String(
                Base64.getDecoder().decode(secret.getData().get("password")),
                StandardCharsets.UTF_8);
    }

    private static int kaptan(Callable<Integer> command, String... arguments) {
        return new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments);
    }

    /** Returns the store's log, its snapshot and a backup. */
    private static List<Path> storedFiles() {
        while (true) {
            try (Stream<Path> files = Files.walk(directory)) {
                return files.filter(Files::isRegularFile)
                        .filter(file -> !file.startsWith(directory.resolve("pki")))
                        .toList();
            } catch (UncheckedIOException e) {
                // The store may rename and delete files concurrently.
                if (!(e.getCause() instanceof NoSuchFileException)) {
                    throw e;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static List<Path> snapshots(List<Path> files) {
        return files.stream()
                .filter(file -> file.getFileName().toString().matches("snapshot\\.[0-9_]+"))
                .toList();
    }

    /** Returns an empty string if the store has deleted the file in the meantime. */
    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void noStoreFileOrBackupContainsAPlaintextSecret() throws IOException {
        create("login");
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withNamespace("default")
                                .withName("public")
                                .endMetadata()
                                .addToData("text", "everybody may read this")
                                .build())
                .create();
        create("large", (PASSWORD + " ").repeat(30_000));
        create("larger", (PASSWORD + " ").repeat(30_000));
        TestCluster.await("a snapshot", () -> snapshots(storedFiles()), found -> !found.isEmpty());
        var backup = directory.resolve("backup");
        assertThat(kaptan(new BackupCommand(), "--data-dir=" + directory, backup.toString()))
                .as("without a passphrase")
                .isNotZero();
        assertThat(backup).doesNotExist();
        var passphrase = Files.writeString(directory.resolve("passphrase"), "only a test");
        assertThat(
                        kaptan(
                                new BackupCommand(),
                                "--data-dir=" + directory,
                                "--passphrase-file=" + passphrase,
                                backup.toString()))
                .isZero();
        assertThat(text(backup))
                .contains("encryption.yaml")
                .doesNotContain("EncryptionConfiguration", "PRIVATE KEY");

        var texts = new HashMap<Path, String>();
        storedFiles().forEach(file -> texts.put(file, text(file)));
        texts.values().removeIf(String::isEmpty);
        var files = List.copyOf(texts.keySet());
        assertThat(files.stream().filter(file -> texts.get(file).contains("everybody may read")))
                .as("files with objects, so that the search can find something")
                .contains(backup)
                .containsAll(snapshots(files))
                .hasSizeGreaterThan(snapshots(files).size() + 1);
        String encoded =
                Base64.getEncoder().encodeToString(PASSWORD.getBytes(StandardCharsets.UTF_8));
        assertThat(files)
                .allSatisfy(file -> {
                    assertThat(texts.get(file).contains(PASSWORD)).as(file.toString()).isFalse();
                    assertThat(texts.get(file).contains(encoded)).as(file.toString()).isFalse();
                });
        assertThat(read("login")).isEqualTo(PASSWORD);
    }

    @Test
    void aNamespaceTakesItsUnreadableSecretsWithIt() throws IOException {
        client.resource("---\n{apiVersion: v1, kind: Namespace, metadata: {name: lost}}").create();
        var key = "/registry/secrets/lost/a";
        try (var raw = EtcdStoreFactory.open(new StoreEndpointsFile(directory).read())) {
            raw.put(key, "k8s:enc:aesgcm:v1:gone:0".getBytes(StandardCharsets.UTF_8), 0);
            assertThat(ClusterReadiness.keyFailure(client))
                    .get()
                    .asString()
                    .contains(key, "aesgcm/gone");

            client.namespaces().withName("lost").delete();

            TestCluster.await(
                    "the end of the namespace",
                    () -> client.namespaces().withName("lost").get() == null,
                    gone -> gone);
            assertThat(raw.get(key)).isNull();
            assertThat(ClusterReadiness.keyFailure(client)).isEmpty();
        }
    }

    @Test
    void rotatesTheKeyWhileTheClusterRuns() throws IOException {
        create("old");
        var older = Files.readString(pki.encryptionKeys());
        var before = EncryptionConfigEditor.keyNamesIn(older);
        assertThat(kaptan(new SecretsCommand(), "rotate", "--data-dir", directory.toString()))
                .isZero();
        assertThat(kaptan(new SecretsCommand(), "forget", "--data-dir", directory.toString()))
                .isZero();
        var after = EncryptionConfigEditor.keyNamesIn(Files.readString(pki.encryptionKeys()));

        assertThat(after).hasSize(1).doesNotContainAnyElementsOf(before);
        assertThat(BackupEncryptionKeys.of(store.store().local().view())).isEqualTo(after);
        assertThat(read("old")).isEqualTo(PASSWORD);
        create("later");
        assertThat(BackupEncryptionKeys.of(store.store().local().view())).isEqualTo(after);
        assertThat(kaptan(new SecretsCommand(), "keys", "--data-dir", directory.toString()))
                .isZero();
        assertIsNotCopiedOverTheCurrentKeys(older);
    }

    /** A file can lack a key, have another secret under its name, or not cover a resource. */
    private static void assertIsNotCopiedOverTheCurrentKeys(String older) throws IOException {
        var current = Files.readString(pki.encryptionKeys());
        var otherSecret = current.replaceAll("secret: .*", "secret: " + "A".repeat(43) + "=");
        for (var text : List.of(older, otherSecret, current.replace("secrets", "configmaps"))) {
            var stale = Files.writeString(pki.file("stale.yaml"), text);
            var files = "--encryption-provider-config=" + stale + "," + pki.encryptionKeys();
            for (var action : List.of("rotate", "forget")) {
                assertThatThrownBy(() ->
                                CommandLine.populateCommand(
                                                new SecretsCommand(),
                                                action.toUpperCase(Locale.ROOT),
                                                files,
                                                "--data-dir=" + directory)
                                        .call())
                        .hasMessageContaining("stale.yaml cannot decrypt");
                assertThat(pki.encryptionKeys()).hasContent(current);
            }
        }
    }
}
