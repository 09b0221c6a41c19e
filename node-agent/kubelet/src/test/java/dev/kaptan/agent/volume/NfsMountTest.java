package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NFSVolumeSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

class NfsMountTest {
    @TempDir Path directory;

    private static NfsMount of(String server, boolean readOnly, String... options) {
        return NfsMount.of(new NFSVolumeSource("/export", readOnly, server), List.of(options));
    }

    @Test
    void buildsTheMountArgumentsForTheExport() {
        var target = Path.of("/t");
        assertThat(of("files", false).arguments(target))
                .containsExactly("-t", "nfs", "files:/export", "/t");
        assertThat(of("fd00::1", true, "vers=4.1").arguments(target))
                .containsExactly("-t", "nfs", "-o", "vers=4.1,ro", "[fd00::1]:/export", "/t");
        assertThatThrownBy(() -> of("-obind", false))
                .hasMessage("'-obind' is not a valid NFS server");
    }

    @Test
    void reportsAMissingMountHelper() {
        var absent = List.of(directory.resolve("mount.nfs"));
        assertThatThrownBy(() -> of("files", false).mount(directory.resolve("v"), absent))
                .hasMessageContaining("install nfs-common");
    }
}
