package dev.kaptan.runtime.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tests the files of cgroup v2. {@code EnvironmentContract} tests the host's version for real. */
class CgroupfsTreeTest {

    @Test
    void enablesMissingControllersAndWritesTheLimits(@TempDir Path root) throws IOException {
        var pod = Files.createDirectories(root.resolve("node/pod1"));
        for (var parent : List.of(root, root.resolve("node"))) {
            Files.writeString(parent.resolve("cgroup.controllers"), "cpu io memory\n");
            Files.writeString(parent.resolve("cgroup.subtree_control"), "cpu\n");
        }
        for (var file : List.of("memory.max", "cpu.max", "cpu.weight")) {
            Files.createFile(pod.resolve(file));
        }
        var tree = new CgroupfsTree(new CgroupMounts(root), RootCommands.DIRECT);
        var name = CgroupName.of("node", "pod1");

        assertThat(tree.create(name)).isEqualTo("/node/pod1");
        tree.limit(name, new CgroupLimits(1024, 0, 4096, 10));

        assertThat(root.resolve("node/cgroup.subtree_control")).hasContent("+memory");
        assertThat(pod.resolve("memory.max")).hasContent("4096");
        assertThat(pod.resolve("cpu.max")).hasContent("max 100000");
        assertThat(pod.resolve("cpu.weight")).hasContent("39");
        assertThat(pod.resolve("pids.max")).as("a controller that the kernel lacks").doesNotExist();
    }
}
