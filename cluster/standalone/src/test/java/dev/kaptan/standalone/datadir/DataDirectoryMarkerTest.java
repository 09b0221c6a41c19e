package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.runtime.host.FileTrees;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

class DataDirectoryMarkerTest {

    @TempDir Path directory;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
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
                "lock service-cidr state/lock pki/ca.crt",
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

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "3"})
    void rejectsAnotherFormat(String format) throws IOException {
        write("kaptan-format", format);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> DataDirectoryMarker.claim(directory))
                .withMessageContaining(
                        "has format " + format + ", and this build supports format 2");
        assertThat(directory.resolve("kaptan-format")).hasContent(format);
    }

    @Test
    void deletionKeepsWhatKaptanDidNotCreateAndTheDirectoryStaysUsable() throws IOException {
        DataDirectoryMarker.claim(directory);
        for (var name :
                List.of(
                        "lock",
                        "state/lock",
                        "logs/kaptan.log",
                        "nodes/node-1/pods/uid/hosts",
                        "kubelet-node-1.conf",
                        "pki/clients/kubelet-node-1.conf.crt")) {
            write(name, "");
        }
        var users = List.of("kubelet-mine.conf", "manifests", "nginx.conf", "state.backup");
        for (var name : users) {
            write(name.equals("manifests") ? "manifests/app.yaml" : name, "precious");
        }

        assertThat(new DataDirectoryLayout(directory).delete(FileTrees::delete)).isEqualTo(users);

        assertThat(DataDirectoryMarker.isMarked(directory)).isTrue();
    }

    @Test
    void theMarkerOfAKilledCommandIsNotKeptAsAUsersFile() throws IOException {
        write("data/kaptan-format.1.new", "2");
        var data = directory.resolve("data");
        DataDirectoryMarker.claim(data);

        assertThat(new DataDirectoryLayout(data).delete(Files::deleteIfExists)).isEmpty();

        assertThat(data).doesNotExist();
    }
}
