package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.command.save.MigrateStateCommand;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests that a cluster runs only on its own store, before and after a migration to etcd. */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.it.RealEtcd#installed",
        disabledReason = "needs etcd 3.5; tools/install-test-tools installs it")
class ForeignStoreIT {

    private static final String[] BUILT_IN = {
        "--etcd-servers=none", "--etcd-cafile=none", "--etcd-certfile=none", "--etcd-keyfile=none"
    };

    private @TempDir Path directory;

    private static ExternalCommand.Result run(
            LaunchedCluster cluster, String command, String... flags) {
        return cluster.launcher(
                Stream.concat(Stream.of(command), Stream.of(flags)).toArray(String[]::new));
    }

    private static void assertRefuses(LaunchedCluster cluster, String reason, String... flags) {
        var identity = cluster.identity("kept");
        var result = run(cluster, "up", flags);

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.all()).contains(reason, "kaptan migrate-state");
        assertThat(cluster.identity("kept")).isEqualTo(identity);
    }

    @Test
    void anEmptyStoreAndAnOutdatedCopyAreRefused() throws Exception {
        try (var etcd = RealEtcd.start();
                var cluster = LaunchedCluster.on(StoreBackend.OURS, Map.of(), 1)) {
            cluster.get("create", "configmap", "kept", "--from-literal=n=1");
            assertRefuses(cluster, "is empty", etcd.options());
            Files.delete(
                    cluster.dataDirectory().resolve("store-id")); // as an earlier release left it
            cluster.killHard();
            assertThat(run(cluster, "up", etcd.options()).all()).contains("is empty");
            assertThat(etcd.ctl("get", "", "--prefix", "--keys-only").orThrow()).isBlank();

            cluster.launcher("store").orThrow();
            var pki = cluster.dataDirectory().resolve("pki");
            var migration = new ArrayList<>(etcd.target());
            migration.addAll(
                    List.of(
                            "--from="
                                    + new StoreEndpointsFile(cluster.dataDirectory())
                                            .read()
                                            .uris()
                                            .getFirst(),
                            "--from-cacert=" + pki.resolve("etcd/ca.crt"),
                            "--from-cert=" + pki.resolve("apiserver-etcd-client.crt"),
                            "--from-key=" + pki.resolve("apiserver-etcd-client.key")));
            assertThat(
                            new CommandLine(new MigrateStateCommand())
                                    .execute(migration.toArray(String[]::new)))
                    .isZero();
            cluster.launcher("down", "--keep-pods").orThrow();
            run(cluster, "up", etcd.options()).orThrow();
            assertRefuses(cluster, "is an outdated copy", BUILT_IN);

            assertTheKeysOutliveTheDataDirectory(cluster);
        }
    }

    private void assertTheKeysOutliveTheDataDirectory(LaunchedCluster cluster) throws IOException {
        cluster.get("create", "secret", "generic", "login", "--from-literal=password=s3cret");
        var passphrase =
                "--passphrase-file="
                        + Files.writeString(directory.resolve("passphrase"), "only a test");
        var file = directory.resolve("etcd.db").toString();
        assertThat(cluster.launcher("backup", file).all()).contains("--without-keys");
        assertThat(cluster.launcher("backup", file, passphrase).orThrow())
                .contains("etcdutl", file + ".keys");
        cluster.launcher("down").orThrow();
        LaunchedCluster.delete(cluster.dataDirectory().resolve("pki"));

        cluster.launcher("restore", file + ".keys", passphrase).orThrow();
        cluster.launcher("up").orThrow();

        assertThat(cluster.get("get", "secret", "login", "-o=jsonpath={.data.password}"))
                .isEqualTo("czNjcmV0");
    }
}
