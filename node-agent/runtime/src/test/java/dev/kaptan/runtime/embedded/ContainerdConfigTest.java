package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

class ContainerdConfigTest {

    private static final EngineBinaries PROGRAMS =
            new EngineBinaries(
                    Path.of("/p/containerd"),
                    Path.of("/p/ctr"),
                    Path.of("/p/runc"),
                    Path.of("/p/iptables"),
                    Path.of("/p/cni"),
                    List.of(Path.of("/p")));

    private static String text(String directory, String... nodes) {
        var files = new EngineDirectoryLayout(Path.of(directory));
        return new ContainerdConfig(files, PROGRAMS, List.of(nodes), Snapshotter.OVERLAYFS).text();
    }

    @Test
    void givesEveryNodeARuntimeHandlerWithItsNetwork() {
        assertThat(text("/d", "node-1", "a.b"))
                .contains("containerd.runtimes.\"node-1\"]", "cni_conf_dir = \"/d/net/node-1\"")
                .contains("containerd.runtimes.\"a.b\"]", "cni_conf_dir = \"/d/net/a.b\"")
                .contains("default_runtime_name = \"node-1\"");
    }

    @Test
    void quotesPathsAsTomlStrings() {
        assertThat(text("/with \"quotes\" and \\", "n"))
                .contains("root = \"/with \\\"quotes\\\" and \\\\/root\"");
    }

    @Test
    void rejectsAPathThatIsTooLongForASocket() {
        var longest = "/" + "d".repeat(107 - "//c.sock.ttrpc".length());
        assertThat(new EngineDirectoryLayout(Path.of(longest)).socket()).hasFileName("c.sock");
        assertThatThrownBy(() -> new EngineDirectoryLayout(Path.of(longest + "dd")))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("2 bytes too long")
                .hasMessageContaining("--data-dir");
    }
}
