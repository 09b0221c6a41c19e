package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.runtime.host.FileTrees;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

class DataDirectoryMarkerTest {

    @TempDir Path directory;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    /** The files of revision cc8bf3a9 after {@code up --nodes 2 --port 7443 --state-port 3379}. */
    private void writeEarlierCluster() throws IOException {
        for (var name :
                List.of(
                        "lock",
                        "state/lock",
                        "pki/ca.crt",
                        "logs/kaptan.log",
                        "logs/kaptan.log.1",
                        "nodes/node-2/pods/uid/hosts",
                        "snapshots/clean/state",
                        "scheduler.conf")) {
            write(name, "");
        }
        for (var node : List.of("node-1", "node-2")) {
            write("kubelet-" + node + ".conf", "");
            write("pki/clients/kubelet-" + node + ".conf.crt", "");
        }
        write("service-cidr", "10.96.0.0/16\n");
        write("state-members", "1 7443\n");
        write("manifests", "/srv/manifests\n");
        write("kubeconfig", "clusters:\n- cluster:\n    server: https://127.0.0.1:7443\n");
        write(
                "run/store",
                "endpoints=https://127.0.0.1:3379\ncertificate=/d/pki/apiserver-etcd-client.crt\n");
    }

    @Test
    void aDirectoryWithOnlyAnAdministratorsFilesIsMarkedAndMadePrivate() throws IOException {
        write("audit-policy.yaml", "");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));

        DataDirectoryMarker.claim(directory);

        assertThat(directory.resolve("kaptan-format")).hasContent("2");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".git/HEAD",
                "kubeconfig",
                "lock",
                "logs/app.log",
                "logs/build.log manifests/app.yaml",
                "logs/build.log run/app.sh",
                "logs/build.log engine/main.c",
                // kubeadm's /etc/kubernetes
                "pki/ca.crt pki/sa.key scheduler.conf kubelet.conf manifests/etcd.yaml"
            })
    void rejectsAnyOtherContent(String files) throws IOException {
        for (var name : files.split(" ")) {
            write(name, "");
        }

        assertThatIllegalArgumentException()
                .isThrownBy(() -> DataDirectoryMarker.claim(directory))
                .withMessageContaining("is not a Kaptan data directory");
        assertThat(DataDirectoryMarker.isMarked(directory)).isFalse();
    }

    @Test
    void anEarlierClusterIsMigratedWithItsOptions() throws IOException {
        writeEarlierCluster();

        DataDirectoryMarker.claim(directory);

        assertThat(new ConfigFile(directory).read().values())
                .isEqualTo(
                        Map.of(
                                ClusterSetting.PORT,
                                "7443",
                                ClusterSetting.STATE_PORT,
                                "3379",
                                ClusterSetting.STATE_MEMBERS,
                                "1",
                                ClusterSetting.NODES,
                                "2",
                                ClusterSetting.KUBERNETES_VERSION,
                                "1.37",
                                ClusterSetting.MANIFESTS,
                                "/srv/manifests"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', simulated docker-host, simulated",
        "'', docker-host engine/named, unix:///a.sock",
        "1, engine/named, embedded",
        "1, docker-host, unix:///a.sock",
        "1, lock,"
    })
    void theMetadataOfAnEarlierFormatIsTheSameBeforeAndAfterMigration(
            String format, String engineFiles, String engine) throws IOException {
        writeEarlierCluster();
        write("name", "010\n");
        for (var file : engineFiles.split(" ")) {
            write(file, file.equals("docker-host") ? "unix:///a.sock\n" : "");
        }
        if (!format.isEmpty()) {
            write("kaptan-format", format);
        }
        var expected = new ClusterMetadata("010", engine, "10.96.0.0/16", 1, 7443, null);
        assertThat(ClusterMetadata.read(directory)).isEqualTo(expected);

        DataDirectoryMarker.claim(directory);

        assertThat(ClusterMetadata.read(directory)).isEqualTo(expected);
        assertThat(directory.resolve("kaptan-format")).hasContent("2");
        assertThat(DataDirectoryLayout.children(directory))
                .doesNotContain(
                        "name", "simulated", "docker-host", "service-cidr", "state-members");
    }

    @Test
    void aMigrationThatCrashedAfterDeletingTheEarlierFilesLosesNothing() throws IOException {
        writeEarlierCluster();
        DataDirectoryMarker.claim(directory);
        write("kaptan-format", "1");

        DataDirectoryMarker.claim(directory);

        assertThat(ClusterMetadata.read(directory).storeBasePort()).isEqualTo(7443);
    }

    @Test
    void anEarlierClusterKeepsItsExternalEtcd() throws IOException {
        writeEarlierCluster();
        write("run/store", "endpoints=https://a:1,https://b:2\nca=/etc/ca.crt\n");

        DataDirectoryMarker.claim(directory);

        assertThat(new ConfigFile(directory).read().values())
                .containsEntry(ClusterSetting.ETCD_SERVERS, "https://a:1,https://b:2")
                .containsEntry(ClusterSetting.ETCD_CAFILE, "/etc/ca.crt");
    }

    @Test
    void acceptsLeftoversOfAnEarlierBuildWithoutACluster() throws IOException {
        write("logs/build.log", "");
        write("run/progress", "");
        write("ports", "6543 2479\n");

        DataDirectoryMarker.claim(directory);

        assertThat(new ConfigFile(directory).read().number(ClusterSetting.STATE_PORT))
                .isEqualTo(2479);
    }

    @ParameterizedTest
    @CsvSource({
        "config.yaml,config.yaml",
        "metadata.yaml,metadata.yaml",
        "logs/app.log,logs/app.log",
        "engine/main.c,engine",
        "nodes/list.txt,nodes/list.txt",
        "snapshots/ui.png,snapshots/ui.png"
    })
    void doesNotMigrateAnEarlierClusterIfAResetWouldDeleteUserFiles(String file, String named)
            throws IOException {
        writeEarlierCluster();
        write(file, "precious");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> DataDirectoryMarker.claim(directory))
                .withMessageContaining("and also " + named + ",");
        assertThat(directory.resolve(file)).hasContent("precious");
    }

    @Test
    void deletionKeepsWhatKaptanDidNotCreateAndTheDirectoryStaysUsable() throws IOException {
        writeEarlierCluster();
        DataDirectoryMarker.claim(directory);
        var users = List.of("kubelet-mine.conf", "manifests", "nginx.conf", "state.backup");
        for (var name : users) {
            write(name.equals("manifests") ? "manifests/app.yaml" : name, "precious");
        }

        assertThat(new DataDirectoryLayout(directory).delete(FileTrees::delete)).isEqualTo(users);

        assertThat(DataDirectoryMarker.isMarked(directory)).isTrue();
    }
}
