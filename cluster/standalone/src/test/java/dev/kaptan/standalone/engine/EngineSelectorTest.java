package dev.kaptan.standalone.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.standalone.datadir.ClusterMetadata;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

class EngineSelectorTest {

    @TempDir private Path directory;

    private NodeEngine choose(@Nullable String desired, @Nullable String host, boolean root) {
        var socket = directory.resolve("docker.sock");
        return choice(directory.resolve("data"), desired, host, socket, root).choose();
    }

    /** Does not reserve a Pod CIDR on the test host. */
    private static EngineSelector choice(
            Path data, @Nullable String desired, @Nullable String host, Path socket, boolean root) {
        var range = IpPrefix.parseSubnet("10.244.0.0/16");
        return new EngineSelector(data, desired, host, socket, root, engine -> range);
    }

    private NodeEngine.Docker docker() {
        return new NodeEngine.Docker("unix://" + directory.resolve("docker.sock"));
    }

    private ServerSocketChannel listenAsDocker() throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(directory.resolve("docker.sock")));
    }

    private void startOn(NodeEngine.Docker engine) {
        ClusterMetadata.update(
                directory.resolve("data"), metadata -> metadata.withEngine(engine.host()));
    }

    private void runPodOn(String engineFile) throws IOException {
        Files.createDirectories(directory.resolve("data/nodes/node-1/pods/uid"));
        var file = directory.resolve("data").resolve(engineFile);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "");
    }

    @Test
    void prefersDockerWhenItIsRunning() throws IOException {
        try (var engine = listenAsDocker()) {
            assertThat(choose(null, null, true)).isEqualTo(docker());
        }
        assertThat(choose(null, null, true)).isInstanceOf(NodeEngine.Embedded.class);
    }

    @Test
    void aNewClusterHasNoPodsRegardlessOfItsDirectoryName() throws IOException {
        var data = Files.createDirectories(directory.resolve("pods/data"));
        var socket = directory.resolve("docker.sock");
        assertThat(choice(data, null, null, socket, true).choose())
                .isInstanceOf(NodeEngine.Embedded.class);
    }

    @Test
    void onlyRootCanUseTheEmbeddedEngine() {
        assertThat(choose(null, null, false)).isEqualTo(docker());
    }

    @Test
    void usesTheRequestedEngine() {
        assertThat(choose(null, "tcp://h:1", true)).isEqualTo(new NodeEngine.Docker("tcp://h:1"));
        assertThat(choose("unix:///x", "tcp://h:1", true))
                .isEqualTo(new NodeEngine.Docker("unix:///x"));
        assertThat(choose("docker", null, true)).isEqualTo(docker());
        assertThat(choose("embedded", "tcp://h:1", true)).isInstanceOf(NodeEngine.Embedded.class);
        assertThatThrownBy(() -> choose("podman", null, true))
                .hasMessageContaining("--engine must be docker, embedded, container");
    }

    /** For example, because its binaries could not be downloaded. */
    @Test
    void keepsARequestedEngineThatNeverStarted() throws IOException {
        try (var engine = listenAsDocker()) {
            choose("embedded", null, true);
            assertThat(choose(null, null, true)).isInstanceOf(NodeEngine.Embedded.class);
            assertThat(choose(null, "tcp://h:1", true)).isInstanceOf(NodeEngine.Embedded.class);

            assertThat(choose("docker", null, true)).isEqualTo(docker());
            startOn(docker());
            assertThat(choose(null, null, true)).isEqualTo(docker());
        }
    }

    @Test
    void aSimulatedClusterStaysSimulatedWhileItHasPods() throws IOException {
        assertThat(choose("simulated", null, true)).isInstanceOf(NodeEngine.Simulated.class);
        runPodOn("lock");
        try (var engine = listenAsDocker()) {
            assertThat(choose(null, "tcp://h:1", true)).isInstanceOf(NodeEngine.Simulated.class);
            assertThatThrownBy(() -> choose("docker", null, true))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("on simulated nodes");
            Files.delete(directory.resolve("data/nodes/node-1/pods/uid"));
            Files.delete(directory.resolve("data/nodes/node-1/pods"));
            assertThat(choose("docker", null, true)).isEqualTo(docker());
            assertThat(choose(null, null, true)).isEqualTo(docker());
        }
    }

    @Test
    void waitsForDockerWhenItHasThePods() throws IOException {
        runPodOn("lock");
        assertThat(choose(null, null, true)).isEqualTo(docker());
        assertThatThrownBy(() -> choose("simulated", null, true))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("on Docker");
        assertThatThrownBy(() -> choose("embedded", null, true))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("on Docker");
    }

    /** Otherwise they would run twice, and a reset would not remove them. */
    @Test
    void podsStayOnThePreviouslyRequestedDockerEngine() throws IOException {
        var named = new NodeEngine.Docker("unix:///rootless.sock");
        runPodOn("lock");
        startOn(named);
        try (var engine = listenAsDocker()) {
            assertThat(choose(null, null, true)).isEqualTo(named);
            assertThat(choose("docker", "tcp://h:1", true)).isEqualTo(named);
            assertThat(choose(named.host(), null, true)).isEqualTo(named);
            assertThatThrownBy(() -> choose("tcp://h:1", null, true))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("on the Docker engine at unix:///rootless.sock");
        }
    }

    /** As after a host reboot, when Kaptan and Docker start concurrently. */
    @Test
    void aClusterWithoutPodsAlsoWaitsForItsPreviousDockerEngine() throws IOException {
        startOn(docker());
        assertThat(choose(null, null, true)).isEqualTo(docker());
        assertThat(choose(null, "tcp://h:1", true)).isEqualTo(new NodeEngine.Docker("tcp://h:1"));
        assertThat(choose("embedded", null, true)).isInstanceOf(NodeEngine.Embedded.class);
    }

    @Test
    void podsStayOnTheEmbeddedEngineWhenDockerAppears() throws IOException {
        runPodOn("engine/config.toml");
        try (var engine = listenAsDocker()) {
            assertThat(choose(null, "tcp://h:1", true)).isInstanceOf(NodeEngine.Embedded.class);
            assertThatThrownBy(() -> choose("docker", null, true))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("on an embedded engine");
        }
    }
}
