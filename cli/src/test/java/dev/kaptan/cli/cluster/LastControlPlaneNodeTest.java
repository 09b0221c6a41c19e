package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.run.LocalStoreMemberRemover;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.testing.SharedRsaKeys;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests that a node does not act as the last control plane node while others may still be running.
 */
@ExtendWith(SharedRsaKeys.class)
class LastControlPlaneNodeTest {

    private static final ControlPlaneConfig ALONE =
            new ControlPlaneConfig(
                    "127.0.0.1", 6443, null, "10.244.0.0/16", "old", List.of(), false);

    @TempDir Path directory;

    private int run(Object command, String... args) {
        var line = new CommandLine(command);
        return line.execute(
                Stream.concat(Stream.of("--data-dir", directory.toString()), Stream.of(args))
                        .toArray(String[]::new));
    }

    /** The node was killed, and others may have joined since it last saved the member list. */
    @Test
    void skipsMemberRemovalOnlyWhenNoOtherMemberCanExist() throws IOException {
        DataDirectoryMarker.claim(directory);
        new ClusterPki(directory, Clock.systemUTC())
                .ensure(
                        new CertificateSubjects(
                                "https://a:1",
                                "https://a:1",
                                List.of("a"),
                                "10.96.0.1",
                                List.of()));
        int free = FreePorts.find(1).state();

        ALONE.expectingOthers(free).write(directory);
        new ConfigFile(directory)
                .write(ClusterConfig.DEFAULTS.with(ClusterSetting.STATE_PORT, free));
        var departure = new LocalStoreMemberRemover(directory, Duration.ZERO);
        assertThatThrownBy(departure::leave).hasMessageContaining("reset --force");
        ALONE.write(directory);
        assertThatCode(departure::leave).doesNotThrowAnyException();
    }

    /** The other nodes would keep running, leaving two clusters with the same name. */
    @Test
    void restoresABackupOnlyWhenNoOtherNodeIsLeft() throws IOException {
        DataDirectoryMarker.claim(directory);
        var backup = directory.resolve("backup");
        try (var out = Files.newOutputStream(backup)) {
            BackupFile.write(StoreSnapshot.of(new MvccStore()), out);
        }
        ALONE.expectingOthers(2379).write(directory);
        assertThat(run(new RestoreCommand(), backup.toString())).isNotZero();
        assertThat(directory.resolve("state")).doesNotExist();

        assertThat(run(new RestoreCommand(), backup.toString(), "--alone", "--cluster-token=new"))
                .isZero();
        assertThat(directory.resolve("state")).isNotEmptyDirectory();
        assertThat(ControlPlaneConfig.read(directory)).isEqualTo(ALONE.asSingleMember("new"));
    }
}
