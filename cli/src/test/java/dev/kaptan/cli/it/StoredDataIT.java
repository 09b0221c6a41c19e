package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Opens what each release has written, which is in {@code src/test/stored/RELEASE}. To add a
 * release, create its empty directory, and run this test with that release in {@code KAPTAN_DIST}.
 */
@Tag("nightly")
class StoredDataIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Volumes are mounted by their paths, so the data directory must be where it was written. */
    private static final Path HOME = Path.of("/var/lib/stored");

    private static final String WORKLOAD =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - {name: app, image: "busybox:1.36", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """;

    @TempDir private Path scratch;

    static List<Path> releases() throws IOException {
        try (var directories = Files.list(Path.of("src/test/stored").toAbsolutePath())) {
            return directories.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aDataDirectoryASnapshotABackupAndAnExportOpenWithSecretsAndVolumes(Path release)
            throws IOException {
        try (var host = new SimulatedHost("stored", "198.51.100.2", HOME.resolve("data"))) {
            host.shell("mkdir %s; mount --bind %s %1$s".formatted(HOME, scratch));
            Files.writeString(scratch.resolve("passphrase"), "only a test");
            var passphrase = "--passphrase-file=" + HOME.resolve("passphrase");
            var image = SimulatedHost.saveBusybox(scratch);
            var archive = release.resolve("cluster.tar.xz");
            if (!Files.exists(archive)) {
                write(host, image, passphrase, archive);
            }
            host.shell("tar -xf %s -C %s".formatted(archive, HOME));

            host.kaptan("up");
            host.kaptan("image", "load", image);
            assertHas(host, "data directory");

            host.kaptan("snapshot", "load", "saved");
            assertHas(host, "snapshot");

            host.kaptan("down");
            host.kaptan("restore", HOME + "/cluster.backup", "--force");
            host.kaptan("up");
            assertHas(host, "backup");

            host.kaptan("reset");
            host.kaptan("up", "--from=" + HOME + "/export.kaptan", passphrase);
            host.kaptan("image", "load", image);
            assertHas(host, "export");
        }
    }

    private static void write(SimulatedHost host, String image, String passphrase, Path archive) {
        host.kaptan("up", "--engine=embedded");
        host.kaptan("image", "load", image);
        apply(host, WORKLOAD);
        host.plainKubectl("wait", "--for=condition=Ready", "pod/app", "--timeout=5m").orThrow();
        mark(host, "snapshot");
        host.kaptan("snapshot", "save", "saved");
        mark(host, "backup");
        host.kaptan("backup", HOME + "/cluster.backup");
        mark(host, "export");
        host.kaptan("snapshot", "export", HOME + "/export.kaptan", passphrase);
        mark(host, "data directory");
        host.kaptan("down");
        // The engine has only the image, and the logs name the host.
        host.shell(
                "cd %s; tar -cJf %s --exclude=data/engine --exclude=data/logs data cluster.backup export.kaptan"
                        .formatted(HOME, archive));
        host.kaptan("reset");
    }

    private static void apply(SimulatedHost host, String manifest) {
        host.command(
                        List.of(
                                "kubectl",
                                "--kubeconfig=" + host.dataDirectory().resolve("kubeconfig"),
                                "apply",
                                "-f-"))
                .withInput(manifest)
                .run(TIMEOUT)
                .orThrow();
    }

    private static void mark(SimulatedHost host, String form) {
        apply(
                host,
                "apiVersion: v1\nkind: Secret\nmetadata: {name: mark}\nstringData: {form: %s}"
                        .formatted(form));
        host.plainKubectl("exec", "app", "--", "sh", "-c", "echo %s >/data/form".formatted(form))
                .orThrow();
    }

    private static void assertHas(SimulatedHost host, String form) {
        assertThat(
                        host.plainKubectl(
                                        "get",
                                        "secret/mark",
                                        "-o=go-template={{base64decode .data.form}}")
                                .orThrow())
                .isEqualTo(form);
        var file =
                Polling.await("the Pod", TIMEOUT)
                        .pollInterval(Duration.ofSeconds(1))
                        .until(
                                () -> host.plainKubectl("exec", "app", "--", "cat", "/data/form"),
                                result -> result.exitCode() == 0);
        assertThat(file.output()).isEqualTo(form + "\n");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aPostgresqlDumpOpensWithItsKeysLeasesAndRoles(Path release) throws IOException {
        var dump = release.resolve("postgresql.sql");
        try (var store = new SeparateStore(SeparateStore.Kind.POSTGRESQL, scratch)) {
            if (!Files.exists(dump)) {
                write(store, dump);
            }
            store.server().close();
            store.database()
                    .sql("DROP SCHEMA IF EXISTS kaptan_state CASCADE;\n" + Files.readString(dump));
            store.server().start();
            awaitReady(store);

            assertThat(store.etcdctl("get", "--prefix", "/").orThrow().lines())
                    .containsExactly("/a", "3", "/leased", "1");

            assertThat(store.etcdctl("get", "--rev=2", "/a").all()).contains("compacted");
            assertThat(store.etcdctl("lease", "timetolive", "--keys", leaseOf(store)).orThrow())
                    .contains("TTL(3600s)", "/leased");
            assertThat(store.etcdctl("role", "list").orThrow().lines()).containsExactly("reader");
            assertThat(store.etcdctl("put", "/a", "4", "--prev-kv").orThrow().lines())
                    .containsExactly("OK", "/a", "3");
        }
    }

    private static void write(SeparateStore store, Path dump) throws IOException {
        awaitReady(store);
        Stream.of(
                        "put /a 1",
                        "put /a 2",
                        "put /a 3",
                        "put /gone 1",
                        "del /gone",
                        "compact 3",
                        "role add reader",
                        "lease grant 3600")
                .forEach(command -> store.etcdctl(command.split(" ")).orThrow());
        store.etcdctl("put", "/leased", "1", "--lease=" + leaseOf(store)).orThrow();
        // An older psql does not know these commands.
        Files.writeString(
                dump,
                store.database().dump().replaceAll("(?m)^\\\\(un)?restrict .*\n?", "").strip()
                        + "\n");
    }

    private static void awaitReady(SeparateStore store) {
        Polling.await("the store", TIMEOUT).until(() -> store.etcdctl("get", "/").exitCode() == 0);
    }

    private static String leaseOf(SeparateStore store) {
        return store.etcdctl("lease", "list").orThrow().lines().toList().getLast();
    }
}
