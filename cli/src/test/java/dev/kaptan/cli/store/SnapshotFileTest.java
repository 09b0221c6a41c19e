package dev.kaptan.cli.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.snapshot.NewClusterIdentity;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Tests that a bad file is refused in one line, before any directory is created. */
class SnapshotFileTest {
    private static final String VOLUME = "nodes/node-1/volumes/pvc-1/";

    @TempDir Path directory;

    /** Each entry is a type flag of tar, a name, and the target of a link. */
    private Path archive(String manifest, String... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            var state = new ByteArrayOutputStream();
            BackupFile.write(StoreSnapshot.of(new MvccStore()), state);
            add(tar, new TarArchiveEntry(SnapshotManifest.FILE), manifest.getBytes(UTF_8));
            add(tar, new TarArchiveEntry(SnapshotFile.STATE), state.toByteArray());
            for (var text : entries) {
                var parts = text.strip().replace("V/", VOLUME).split(" ", -1);
                var entry = new TarArchiveEntry(parts[1], (byte) parts[0].charAt(0), true);
                entry.setLinkName(parts.length > 2 ? parts[2] : "");
                add(tar, entry, new byte[0]);
            }
        }
        bytes.write(Sha256.of(bytes.toByteArray()));
        return Files.write(directory.resolve("file"), bytes.toByteArray());
    }

    private static void add(TarArchiveOutputStream tar, TarArchiveEntry entry, byte[] content)
            throws IOException {
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    private static String manifest(Map<String, String> options) {
        return new SnapshotManifest(
                        "/data", null, 1, null, null, ClusterIpFamily.IPV4, options, true, null)
                .toJson();
    }

    private void assertRefused(Path file, String reason) {
        var data = directory.resolve("data");
        var line = new CommandLine(new RestoreCommand());
        line.parseArgs(file.toString(), "--data-dir", data.toString());

        assertThatThrownBy(line.<RestoreCommand>getCommand()::call)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("\n");
        assertThatThrownBy(() -> KaptanCluster.builder().from(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("\n");
        assertThat(data).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 ../outside",
                "0 /outside",
                "0 V/../../../../../outside",
                "0 pki/ca.key",
                "0 V/./a",
                "0 V//a",
                "0 line\nbreak",
                "2 nodes /outside",
                "2 nodes/node-1 /outside",
                "2 nodes/node-1/volumes /outside",
                "2 nodes/node-1/volumes/pvc-1 /outside",
                "2 deep-1/1 /outside",
                "5 nodes/node-1/pods/",
                "2 V/a /outside; 0 V/a/b",
                "2 V/a /outside; 0 V/a",
                "2 V/a ..; 5 V/a/",
                "1 V/a /outside",
                "1 V/a state",
                "1 V/a V/../../../../../outside",
                "2 V/a /outside; 1 V/b V/a/c",
                "3 V/device",
                "6 V/pipe"
            })
    void refusesAnEntryThatLeavesTheVolumes(String entries) throws IOException {
        assertRefused(archive(manifest(Map.of()), entries.split(";", -1)), "leaves its directory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 state", "2 images.tar /outside", "1 snapshot.json state"})
    void refusesASecondOrLinkedTopLevelFile(String entry) throws IOException {
        assertRefused(archive(manifest(Map.of()), entry), "not one regular file");
    }

    @Test
    void acceptsTheLinksOfAVolume() throws IOException {
        var file =
                archive(
                        manifest(Map.of()),
                        "5 V/",
                        "2 V/python /usr/bin/python3",
                        "0 V/a",
                        "1 V/b V/a",
                        "0 V/" + "n".repeat(200));

        assertThat(SnapshotFile.open(file).trees()).containsExactly("nodes");
    }

    @Test
    void refusesANewerOrInvalidManifest() throws IOException {
        var valid = manifest(Map.of());
        assertRefused(
                archive(valid.replace("\"format\":1", "\"format\":2"), "0 unknown"),
                "has format 2");
        assertRefused(
                archive(valid.replace("\"nodeName\":null", "\"nodeName\":\"../x\"")), "node name");
        assertRefused(archive(valid.replace("\"nodes\":1", "\"nodes\":1000")), "1000 nodes");
        assertRefused(archive("[]"), "malformed");
    }

    @Test
    void refusesATruncatedOrForeignFile() throws IOException {
        var content = Files.readAllBytes(archive(manifest(Map.of())));
        for (int length :
                new int[] {0, 100, 300, 512, 1500, content.length - 32, content.length - 1}) {
            assertRefused(
                    Files.write(directory.resolve("cut"), Arrays.copyOf(content, length)),
                    length == 0 ? "too short" : "truncated");
        }
        assertRefused(directory, "is a directory");
    }

    @Test
    void takesNoOptionThatRunsCodeOrExposesTheHost() {
        var options =
                Map.of(
                        "plugins",
                        "/tmp",
                        "manifests",
                        "/tmp",
                        "mount",
                        "/",
                        "engine",
                        "tcp://example.com:2375",
                        "etcd-servers",
                        "https://example.com",
                        "allow-external-traffic",
                        "true",
                        "apiserver-advertise-address",
                        "192.0.2.1",
                        "kubernetes-version",
                        "1.34");

        assertThat(
                        NewClusterIdentity.portableOptions(
                                SnapshotManifest.parse(manifest(options).getBytes(UTF_8))))
                .containsOnlyKeys(
                        ClusterSetting.KUBERNETES_VERSION,
                        ClusterSetting.NODES,
                        ClusterSetting.IP_FAMILY);
    }
}
