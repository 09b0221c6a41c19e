package dev.kaptan.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cli.cluster.InProcessCluster;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.cli.command.hosts.SecretsCommand;
import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.save.SnapshotCommand;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.snapshot.SnapshotExporter;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.restore.MemberDataDirectory;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Tests saving and loading snapshots of a running cluster, and the effect on its clients. */
@Tag("integration")
class StoreSnapshotRepositoryTest {

    @TempDir static Path directory;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.simulated(directory.resolve("data"), 1);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static String sendRequest(String request) throws IOException {
        return cluster.sendRequest(request);
    }

    private static long write(String value) {
        var map =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("state")
                        .endMetadata()
                        .addToData("value", value)
                        .build();
        return revision(cluster.client().resource(map).forceConflicts().serverSideApply());
    }

    private static long revision(ConfigMap map) {
        return Long.parseLong(map.getMetadata().getResourceVersion());
    }

    private static String value() {
        return cluster.client()
                .configMaps()
                .inNamespace("default")
                .withName("state")
                .get()
                .getData()
                .get("value");
    }

    private static @Nullable Pod readyPod() {
        var pod = cluster.client().pods().inNamespace("default").withName("worker").get();
        return pod != null
                        && pod.getStatus().getConditions().stream()
                                .anyMatch(each ->
                                        each.getType().equals("Ready")
                                                && each.getStatus().equals("True"))
                ? pod
                : null;
    }

    @Test
    void loadingASnapshotRepeatedlyNeverReusesAResourceVersion() throws Exception {
        write("before");
        cluster.client()
                .load(getClass().getResourceAsStream("worker.yaml"))
                .inNamespace("default")
                .create();
        var pod =
                TestCluster.await(
                        "a Pod", StoreSnapshotRepositoryTest::readyPod, there -> there != null);
        assertThat(sendRequest("save clean")).startsWith("0\nSaved clean: ");

        long written = 0;
        for (int i = 0; i < 2; i++) {
            long now = write("after " + i);
            assertThat(now)
                    .as("a revision of before the load is not used again")
                    .isGreaterThan(written);
            written = now;
            cluster.client().pods().inNamespace("default").withName("worker").delete();

            assertThat(sendRequest("load clean")).startsWith("0\nLoaded clean: ");
            assertThat(value()).isEqualTo("before");
            var back =
                    TestCluster.await(
                            "the Pod",
                            StoreSnapshotRepositoryTest::readyPod,
                            there -> there != null);
            assertThat(back.getMetadata().getUid()).isEqualTo(pod.getMetadata().getUid());
            assertThat(watchCloseCode(written))
                    .as("a client's cache is out of date")
                    .isEqualTo(410);
        }
        var undone = Pattern.compile("snapshot (load \\S+)");
        write("newest");
        var undo = undone.matcher(sendRequest("load clean")).results().findFirst().orElseThrow();
        assertThat(sendRequest(undo.group(1))).startsWith("0\n");
        assertThat(value()).isEqualTo("newest");
    }

    /** Returns the status code with which the server closes the watch. */
    private static int watchCloseCode(long revision) throws Exception {
        var end = new CompletableFuture<Integer>();
        var options =
                new ListOptionsBuilder().withResourceVersion(String.valueOf(revision)).build();
        var watcher =
                new Watcher<ConfigMap>() {
                    @Override
                    public void eventReceived(Action action, ConfigMap map) {
                        end.complete(200);
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        end.complete(cause.asClientException().getCode());
                    }
                };
        try (var watch =
                cluster.client().configMaps().inNamespace("default").watch(options, watcher)) {
            return end.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void rejectsAnInvalidNameAndKeepsRunning() throws IOException {
        write("kept");
        assertThat(sendRequest("load nothing"))
                .startsWith("1\nkaptan: there is no snapshot nothing");
        assertThat(sendRequest("save ../x"))
                .startsWith("1\nkaptan: '../x' is not a valid snapshot name");
        assertThat(sendRequest("save clean "))
                .startsWith("1\nkaptan: 'clean ' is not a valid snapshot name");
        assertThat(value()).isEqualTo("kept");
    }

    /** The cluster does not stop for a snapshot that it cannot load. */
    @Test
    void rejectsACorruptOrOversizedSnapshotAndKeepsRunning() throws IOException {
        write("kept");
        assertThat(sendRequest("save damaged")).startsWith("0\n");
        var state = cluster.options().dataDirectory().resolve("snapshots/damaged/state");
        try (var file = new RandomAccessFile(state.toFile(), "rw")) {
            file.setLength(file.length() - 1);
            assertThat(sendRequest("load damaged")).startsWith("1\nkaptan: ");
            file.setLength(1L << 40); // sparse
            assertThat(sendRequest("load damaged"))
                    .startsWith("1\nkaptan: damaged is too large for");
        }
        assertThat(value()).isEqualTo("kept");
        assertThat(new StoreSnapshotRepository(cluster.options().dataDirectory()).delete("damaged"))
                .isEqualTo("Deleted damaged.");
    }

    /** Detected only after the services have stopped for the load, like a full disk. */
    @Test
    void anIncompatibleSnapshotOnlyCausesARestart() throws IOException {
        write("kept");
        assertThat(sendRequest("save fits")).startsWith("0\n");
        var directory = cluster.options().dataDirectory();
        var saved = ClusterMetadata.read(directory);
        ClusterMetadata.update(directory, metadata -> metadata.withServiceCidr("10.1.2.0/24"));
        try {
            assertThat(sendRequest("load fits"))
                    .startsWith("1\nkaptan: fits was saved with a different Service CIDR");
        } finally {
            ClusterMetadata.update(directory, _ -> saved);
        }
        assertThat(value()).isEqualTo("kept");
    }

    /** Runs a command as {@code Main} does, and returns the exit code. */
    private static int run(Object command, String... args) {
        var all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--data-dir", cluster.options().dataDirectory().toString()));
        return new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(all.toArray(String[]::new));
    }

    /** {@code secrets rotate} and {@code forget} remove a key that only the snapshot needs. */
    @Test
    void aStoppedClusterLoadsASnapshotWithItsSavedKeys() throws Exception {
        var data = cluster.options().dataDirectory();
        var secret =
                new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("password")
                        .endMetadata()
                        .addToStringData("it", "is")
                        .build();
        cluster.client().resource(secret).create();
        assertThat(sendRequest("save keys")).startsWith("0\n");
        for (var file : List.of("state", "encryption.yaml")) {
            assertThat(Files.getPosixFilePermissions(data.resolve("snapshots/keys").resolve(file)))
                    .as("who may use " + file)
                    .containsExactlyInAnyOrder(
                            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
        }
        for (var action : List.of("rotate", "forget")) {
            assertThat(run(new SecretsCommand(), action)).isZero();
        }
        var keys = new EncryptionKeyFile(data.resolve("pki/encryption.yaml"));
        var later = EncryptionConfigEditor.keyNamesIn(keys.text());
        cluster.stop();
        var current = keys.text();
        Files.writeString(
                keys.path(), Files.readString(data.resolve("snapshots/keys/encryption.yaml")));
        assertThat(run(new SnapshotCommand(), "save", "keys"))
                .as("with an older copy of the keys")
                .isNotZero();
        Files.writeString(keys.path(), current);
        assertThat(run(new SnapshotCommand(), "load", "keys")).isZero();
        assertThat(EncryptionConfigEditor.keyNamesIn(keys.text()))
                .as("the state that was replaced stays readable")
                .containsAll(later)
                .hasSize(later.size() + 1);
        assertThat(run(new SnapshotCommand(), "load", "no")).isNotZero();
        cluster.start();
        assertThat(
                        cluster.client()
                                .secrets()
                                .inNamespace("default")
                                .withName("password")
                                .get()
                                .getData())
                .containsEntry("it", "aXM=");
        var snapshots = new StoreSnapshotRepository(data);
        assertThat(snapshots.list()).contains("keys");
        cluster.stop();
        var file = data.resolve("snapshots/keys/state").toString();
        long reached = 0;
        for (int i = 0; i < 2; i++) {
            assertThat(run(new RestoreCommand(), file, "--force")).isZero();
            long revision = new MemberDataDirectory(data.resolve("state")).read().revision();
            assertThat(revision).as("restored twice").isGreaterThan(reached);
            reached = revision;
        }
        cluster.start();
        snapshots.delete("keys");
        assertThat(snapshots.names()).doesNotContain("keys");
    }

    @Test
    void aClusterInMemoryStartsFromAnExport() throws Exception {
        write("exported");
        var file = directory.resolve("export");
        try (var store =
                StoreClient.of(
                        cluster.options()
                                .store(
                                        new ClusterPki(
                                                cluster.options().dataDirectory(),
                                                Clock.systemUTC())))) {
            new SnapshotExporter(cluster.options().dataDirectory(), null, null)
                    .export(file, store, false);
        }

        try (var clone = KaptanCluster.builder().from(file).start()) {
            var client = clone.client();
            assertThat(client.configMaps().withName("state").get().getData())
                    .containsEntry("value", "exported");
            assertThat(client.nodes().list().getItems()).hasSize(1);
            assertThat(client.services().withName("kubernetes").get().getSpec().getClusterIP())
                    .isEqualTo(cluster.options().services().apiIp());
        }
    }
}
