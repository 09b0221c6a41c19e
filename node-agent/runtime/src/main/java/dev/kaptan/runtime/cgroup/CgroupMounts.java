package dev.kaptan.runtime.cgroup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;

/** The mounted cgroup hierarchies: one with cgroup v2, and one for each controller with v1. */
record CgroupMounts(Path mountPoint) {

    boolean isUnified() {
        return Files.exists(mountPoint.resolve("cgroup.controllers"));
    }

    List<Path> hierarchies() throws IOException {
        return isUnified()
                ? List.of(mountPoint)
                : subdirectories(mountPoint).stream()
                        .filter(each -> Files.exists(each.resolve("cgroup.procs")))
                        .toList();
    }

    /** Returns the directories of a cgroup in the hierarchies that have it. */
    List<Path> existing(String path) throws IOException {
        return hierarchies().stream()
                .map(each -> Path.of(each + path))
                .filter(Files::isDirectory)
                .toList();
    }

    /** Returns the names of a cgroup's child directories in any hierarchy. */
    List<String> children(String path) throws IOException {
        var names = new TreeSet<String>();
        for (var directory : existing(path)) {
            subdirectories(directory).forEach(each -> names.add(each.getFileName().toString()));
        }
        return List.copyOf(names);
    }

    /** Omits links, such as {@code cpu} to {@code cpu,cpuacct}. */
    static List<Path> subdirectories(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        } catch (NoSuchFileException removed) {
            return List.of();
        }
    }
}
