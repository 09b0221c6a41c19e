package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

class UserKubeconfigTest {

    private static final String EXISTING =
            """
            apiVersion: v1
            kind: Config
            current-context: work
            preferences: {colors: true}
            clusters: [{name: work, cluster: {server: "https://work.example.org"}}]
            users: [{name: work, user: {exec: {command: login, args: ["on", "010"]}}}]
            contexts: [{name: work, context: {cluster: work, user: work}}]
            """;

    @TempDir Path directory;

    private DataDirectoryLayout cluster(String name, int port) throws IOException {
        var layout = new DataDirectoryLayout(directory.resolve(name));
        DataDirectoryMarker.claim(layout.directory());
        Files.writeString(
                layout.kubeconfig(),
                "current-context: kaptan\nclusters: [{name: kaptan, cluster: {server: 'https://127.0.0.1:%d'}}]"
                        .formatted(port));
        return layout;
    }

    /** Parses YAML 1.1, as kubectl does. */
    private static Map<String, Object> parse(String text) {
        return new org.yaml.snakeyaml.Yaml().load(text);
    }

    @Test
    void removingAClusterRestoresTheOtherEntries() throws IOException {
        var file = new UserKubeconfig(Files.writeString(directory.resolve("config"), EXISTING));
        var cluster = cluster("a", 6443);
        assertThat(file.merge(cluster)).isEqualTo("kaptan");
        assertThat(file.file())
                .content()
                .contains(
                        "current-context: kaptan", "namespace: default", "https://127.0.0.1:6443");

        assertThat(file.remove(cluster)).isTrue();
        assertThat(parse(Files.readString(file.file())))
                .isEqualTo(parse(EXISTING.replace("context: work", "context: ''")));
        assertThat(file.remove(cluster)).isFalse();
    }

    @Test
    void replacesItsOwnEntriesAndNeverThoseOfAnotherCluster() throws IOException {
        var file = new UserKubeconfig(directory.resolve(".kube/config"));
        file.merge(cluster("a", 6443));
        assertThat(file.merge(cluster("b", 6543))).isEqualTo("kaptan-2");

        assertThat(file.merge(cluster("a", 7443))).isEqualTo("kaptan");
        assertThat(file.file()).content().contains(":7443", ":6543").doesNotContain(":6443");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.file())))
                .isEqualTo("rw-------");
    }

    @Test
    void aFurtherStartKeepsTheContextThatTheUserHasChosen() throws IOException {
        var file = new UserKubeconfig(directory.resolve("config"));
        file.mergeIfMissing(cluster("a", 6443));
        file.mergeIfMissing(cluster("b", 6543));

        file.mergeIfMissing(cluster("a", 6443));
        assertThat(file.file()).content().contains("current-context: kaptan-2");

        file.mergeIfMissing(cluster("a", 7443));
        assertThat(file.file())
                .content()
                .contains(":7443")
                .doesNotContain("current-context: kaptan-2");
    }

    @Test
    void writesThroughASymbolicLink() throws IOException {
        var target = Files.writeString(directory.resolve("dotfile"), EXISTING);
        var link = Files.createSymbolicLink(directory.resolve("config"), target);
        new UserKubeconfig(link).merge(cluster("a", 6443));
        assertThat(link).isSymbolicLink();
        assertThat(target).content().contains(":6443");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: [", "text", "clusters: text", "users: [text]"})
    void leavesAnInvalidFileUnchanged(String text) throws IOException {
        var file = new UserKubeconfig(Files.writeString(directory.resolve("config"), text));
        assertThatThrownBy(() -> file.merge(cluster("a", 6443)))
                .hasMessageContaining("not a valid kubeconfig");
        assertThat(file.file()).hasContent(text);
        assertThat(directory.resolve("config.lock")).doesNotExist();
    }

    @Test
    void respectsTheLockOfKubectl() throws IOException {
        var lock = Files.createFile(directory.resolve("config.lock"));
        assertThatThrownBy(() ->
                        new UserKubeconfig(directory.resolve("config")).merge(cluster("a", 6443)))
                .hasMessageContaining("locked");
        assertThat(lock).exists();
    }

    @Test
    void selectsTheFileThatKubectlWouldModifyButNoClusterFile() throws IOException {
        var own = cluster("a", 6443).kubeconfig();
        var existing = Files.createFile(directory.resolve("existing"));
        var missing = directory.resolve("missing");
        assertThat(UserKubeconfig.find(missing + File.pathSeparator + existing, directory).file())
                .isEqualTo(existing);
        assertThat(UserKubeconfig.find(missing.toString(), directory).file()).isEqualTo(missing);
        assertThat(UserKubeconfig.find(own.toString(), directory).file())
                .isEqualTo(directory.resolve(".kube/config"));
    }
}
