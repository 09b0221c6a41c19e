package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;
import dev.kaptan.runtime.host.HostMounts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class OverlaySupportCheckTest {

    @TempDir private Path directory;

    /** The kernel does not accept an overlay as the upper layer of another one. */
    @Test
    void copiesLayersIfTheFileSystemRejectsOverlayMounts() throws Exception {
        var disk = Files.createDirectory(directory.resolve("disk"));
        var rejection = HostMounts.mount("-t", "tmpfs", "kaptan-test", disk.toString());
        assumeThat(rejection).as("file systems can be mounted here").isNull();
        try {
            for (var folder : new String[] {"lower", "upper", "work", "merged"}) {
                Files.createDirectory(disk.resolve(folder));
            }
            var layers =
                    "lowerdir=%s/lower,upperdir=%s/upper,workdir=%s/work"
                            .formatted(disk, disk, disk);
            var overlay = disk.resolve("merged");
            var mounted =
                    HostMounts.mount("-t", "overlay", "-o", layers, "overlay", overlay.toString());
            assumeThat(mounted).as("overlays can be mounted here").isNull();

            assertThat(OverlaySupportCheck.detectSnapshotter(disk))
                    .isEqualTo(Snapshotter.OVERLAYFS);
            assertThat(OverlaySupportCheck.detectSnapshotter(overlay))
                    .isEqualTo(Snapshotter.NATIVE);
            assertThat(overlay).as("nothing of the trial is left").isEmptyDirectory();
            assertThat(progressMessages(overlay))
                    .containsExactly(OverlaySupportCheck.UNSUPPORTED_WARNING.formatted(overlay));
            assertThat(progressMessages(overlay)).as("it is news once").isEmpty();
        } finally {
            HostMounts.detachBelow(disk);
        }
    }

    /** Returns the progress messages of starting an engine there, which exits immediately. */
    private List<String> progressMessages(Path place) throws Exception {
        FakeEngineBinaries.in(directory.resolve("programs"));
        var settings =
                EngineSettings.of(place, List.of("node-1"))
                        .withPrograms(directory.resolve("programs"));
        var steps = new ArrayList<String>();
        assertThatThrownBy(() -> new EmbeddedEngine(settings).start(steps::add))
                .hasMessage("containerd does not start: its log is empty");
        return steps;
    }
}
