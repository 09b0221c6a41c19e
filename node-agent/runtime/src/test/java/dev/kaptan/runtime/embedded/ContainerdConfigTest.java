package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;
import dev.kaptan.runtime.embedded.RegistrySettings.Host;
import dev.kaptan.runtime.embedded.RegistrySettings.Login;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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
        return new ContainerdConfig(
                        files,
                        PROGRAMS,
                        List.of(nodes),
                        Snapshotter.OVERLAYFS,
                        /* restrictOomScores= */ false,
                        RegistrySettings.NONE,
                        /* separateNodes= */ false)
                .text();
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

    @Test
    void hasRegistryCredentialsUnderTheHostThatIsContacted() {
        var host = new Host(new Login("me", "a\"b\n"), null, null, false);
        var registries = new RegistrySettings(Map.of(), Map.of("docker.io", host));
        var files = new EngineDirectoryLayout(Path.of("/d"));

        assertThat(
                        new ContainerdConfig(
                                        files,
                                        PROGRAMS,
                                        List.of("n"),
                                        Snapshotter.OVERLAYFS,
                                        /* restrictOomScores= */ false,
                                        registries,
                                        /* separateNodes= */ false)
                                .text())
                .contains(
                        "config_path = \"/d/registries\"",
                        "configs.\"registry-1.docker.io\".auth]",
                        "password = \"a\\\"b\\u000a\"");
        assertThat(text("/d", "n")).doesNotContain("registry");
    }

    @Test
    void eachMirrorHasTheTlsSettingsOfItsOwnHost() {
        var mirrors =
                List.of(
                        URI.create("https://m.example:5000/v2/hub"),
                        URI.create("http://plain.example"));
        var hosts =
                Map.of(
                        "m.example:5000",
                        new Host(null, Path.of("/ca.crt"), null, false),
                        "docker.io",
                        new Host(null, null, null, true));

        assertThat(
                        new RegistryHostsWriter(new RegistrySettings(Map.of("*", mirrors), hosts))
                                .text("docker.io"))
                .isEqualTo(
                        """
                        server = "https://registry-1.docker.io"
                        skip_verify = true
                        [host]
                        [host."https://m.example:5000/v2/hub"]
                        capabilities = ["pull", "resolve"]
                        override_path = true
                        ca = "/ca.crt"
                        [host."http://plain.example"]
                        capabilities = ["pull", "resolve"]
                        """);
    }
}
