package dev.kaptan.agent.hostpath;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.volume.NodeLogDirectory;
import dev.kaptan.runtime.Mount;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

class HostPathRedirectsTest {

    @TempDir private Path host;
    @TempDir private Path node;
    private HostPathRedirects redirects;

    @BeforeEach
    void setUp() {
        var directories = new HashMap<>(Map.of(host.resolve("etc/cni/net.d"), node.resolve("net")));
        NodeLogDirectory.of(node)
                .byStandardPath()
                .forEach((standard, own) ->
                        directories.put(Path.of(host + standard.toString()), own));
        redirects = new HostPathRedirects(directories);
    }

    @Test
    void onlyTheStandardDirectoriesAreTheNodesOwn() {
        assertThat(redirects.toHostPath(host.resolve("var/log/pods/a")))
                .isEqualTo(node.resolve("logs/a"));
        assertThat(redirects.toHostPath(host.resolve("var/log/containers")))
                .isEqualTo(node.resolve("container-logs"));
        assertThat(redirects.toHostPath(host.resolve("etc/cni/net.d")))
                .isEqualTo(node.resolve("net"));
        assertThat(redirects.toHostPath(host.resolve("var/log/pods-old")))
                .isEqualTo(host.resolve("var/log/pods-old"));
    }

    @Test
    void aMountOfAParentShowsTheNodesDirectory() {
        var parent = Mount.readOnly(host.resolve("etc").toString(), "/host/etc");

        assertThat(redirects.hasDirectoriesIn(parent)).isTrue();
        assertThat(redirects.withNodeDirectories(parent))
                .containsExactly(
                        parent,
                        Mount.readOnly(node.resolve("net").toString(), "/host/etc/cni/net.d"));
        assertThat(host.resolve("etc/cni/net.d")).as("the mount point").isDirectory();
    }

    @Test
    void aMountOfVarShowsBothLogDirectories() {
        assertThat(redirects.withNodeDirectories(Mount.readWrite(host + "/var", "/v")))
                .containsExactly(
                        Mount.readWrite(host + "/var", "/v"),
                        Mount.readWrite(node + "/container-logs", "/v/log/containers"),
                        Mount.readWrite(node + "/logs", "/v/log/pods"));
    }

    /** A file in the way denies the mount points to root too. */
    @Test
    void withoutMountPointsTheNodeHasItsOwnParentAndSaysSo() throws IOException {
        var logs = Files.createFile(Files.createDirectory(host.resolve("var")).resolve("log"));

        assertThat(redirects.withNodeDirectories(Mount.readWrite(logs.toString(), "/l")))
                .containsExactly(
                        Mount.readWrite(node + "/host-log", "/l"),
                        Mount.readWrite(node + "/container-logs", "/l/containers"),
                        Mount.readWrite(node + "/logs", "/l/pods"));
        assertThat(redirects.differenceIn(logs)).contains(node + "/host-log", "mkdir -p " + logs);
        assertThat(redirects.differenceIn(host.resolve("var"))).contains("lacks the node's");
        assertThat(redirects.differenceIn(host.resolve("etc"))).isNull();
    }

    @Test
    void aMountOfTheRootOrOfAnotherDirectoryShowsTheHost() {
        assertThat(redirects.hasDirectoriesIn(Mount.readOnly("/", "/host"))).isFalse();
        assertThat(redirects.hasDirectoriesIn(Mount.readOnly(host + "/etc/ssl", "/ssl"))).isFalse();
    }
}
