package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;
import dev.kaptan.runtime.host.HostMounts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class OverlaySupportCheckTest {

    @TempDir private Path directory;

    /** The kernel takes no overlay as the upper layer of another one. */
    @Test
    void copiesLayersWhereTheFileSystemRefusesOverlayMounts() throws Exception {
        var disk = Files.createDirectory(directory.resolve("disk"));
        var refusal = HostMounts.mount("-t", "tmpfs", "kaptan-test", disk.toString());
        assumeThat(refusal).as("file systems can be mounted here").isNull();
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

            assertThat(OverlaySupportCheck.below(disk)).isEqualTo(Snapshotter.OVERLAYFS);
            assertThat(OverlaySupportCheck.below(overlay)).isEqualTo(Snapshotter.NATIVE);
            assertThat(overlay).as("nothing of the trial is left").isEmptyDirectory();
            assertThat(told(overlay)).containsExactly(OverlaySupportCheck.REFUSED.formatted(overlay));
            assertThat(told(overlay)).as("it is news once").isEmpty();
        } finally {
            HostMounts.detachBelow(disk);
        }
    }

    /** What a user is told while an engine starts there, which ends at once. */
    private List<String> told(Path place) throws Exception {
        FakeEngineBinaries.in(directory.resolve("programs"));
        var settings =
                EngineSettings.of(place, List.of("node-1"))
                        .withPrograms(directory.resolve("programs"));
        var steps = new ArrayList<String>();
        assertThatThrownBy(() -> new EmbeddedEngine(settings).start(steps::add))
                .hasMessage("containerd does not start: it says nothing");
        return steps;
    }
}
