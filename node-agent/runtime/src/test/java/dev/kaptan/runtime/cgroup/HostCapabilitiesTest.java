package dev.kaptan.runtime.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.RuntimeFeature;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Directories stand in for the mounts. The guide to hosts without cgroups runs on real ones. */
class HostCapabilitiesTest {

    @TempDir Path root;

    private void mount(String... hierarchies) throws IOException {
        for (var name : hierarchies) {
            Files.createFile(Files.createDirectory(root.resolve(name)).resolve("cgroup.procs"));
        }
    }

    @Test
    void onlyAMissingControllerIsDropped() throws IOException {
        mount("cpu", "pids", "devices");
        Files.createDirectory(root.resolve("memory"));

        var host = HostCapabilities.probe(root, "engine", true);

        assertThat(host.missingFeatures()).containsExactly(RuntimeFeature.MEMORY_LIMIT);
        assertThat(root.resolve("memory")).isEmptyDirectory();
    }

    @Test
    void runcNeedsTheDevicesControllerOutsideAUserNamespace() throws IOException {
        mount("cpu", "memory", "pids");

        assertThat(HostCapabilities.probe(root, "engine", true).hasCgroups()).isFalse();
        assertThat(HostCapabilities.probe(root, "engine", false)).isEqualTo(HostCapabilities.ALL);
    }

    @Test
    void version2ListsItsControllers() throws IOException {
        Files.writeString(root.resolve("cgroup.controllers"), "cpuset cpu io\n");
        Files.writeString(root.resolve("cgroup.subtree_control"), "\n");

        assertThat(HostCapabilities.probe(root, "engine", true).controllers())
                .containsExactly("cpu");
        assertThat(root.resolve("cgroup.subtree_control")).hasContent("+cpu");
    }

    @Test
    void clientsReadTheResultOfTheLastStart() throws IOException {
        var socket = root.resolve("containerd.sock");
        for (var host :
                List.of(
                        new HostCapabilities(Set.of(), HostCapabilities.Users.SINGLE),
                        new HostCapabilities(
                                Set.of("cpu", "pids"), HostCapabilities.Users.SUBORDINATE),
                        HostCapabilities.ALL)) {
            host.recordFor(socket);
            assertThat(HostCapabilities.recordedFor(socket)).isEqualTo(host);
        }
    }
}
