package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A directory of unpacked programs. It is populated in a sibling staging directory and replaced as
 * a whole.
 */
record PackageDirectory(Path path) {

    private static final String VERSIONS = "packages";
    private static final String NEWER = "newer-packages";

    /** Returns the directory in which the next contents are unpacked. */
    Path staging() {
        return sibling(".new");
    }

    /** Returns the download directory. Files left there by an interrupted attempt are reused. */
    Path downloads() {
        return sibling(".fetched");
    }

    private Path previous() {
        return sibling(".old");
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }

    /** Creates an empty staging directory, replacing any existing one, and returns it. */
    Path stage() throws IOException {
        FileTrees.delete(staging());
        return Files.createDirectories(staging());
    }

    /** Moves the staged contents into place, and keeps the previous ones until {@link #cleanUp}. */
    void swap() throws IOException {
        FileTrees.delete(previous());
        if (Files.exists(path)) {
            DurableFiles.rename(path, previous());
        }
        DurableFiles.publish(staging(), path);
    }

    /** Undoes {@link #swap}. */
    void rollBack() throws IOException {
        DurableFiles.rename(path, staging());
        DurableFiles.rename(previous(), path);
    }

    void cleanUp() throws IOException {
        for (var each : List.of(staging(), previous(), downloads())) {
            FileTrees.delete(each);
        }
    }

    /**
     * Records the versions of the packages that were just unpacked here.
     *
     * @param archives file names as apt writes them: {@code NAME_VERSION_ARCHITECTURE.deb}
     */
    void record(List<String> archives) throws IOException {
        var versions = new TreeMap<String, String>();
        for (var archive : archives) {
            var parts = archive.split("_", 3);
            versions.put(
                    parts[0],
                    URLDecoder.decode(parts[1].replace("+", "%2B"), StandardCharsets.UTF_8));
        }
        write(VERSIONS, versions);
        write(NEWER, Map.of());
    }

    /**
     * Returns the unpacked versions by package; empty unless the programs came from apt. Earlier
     * Kaptan builds recorded no versions, so their containerd is reported as version 0 and gets
     * updated.
     */
    Map<String, String> versions() throws IOException {
        var versions = read(VERSIONS);
        return versions.isEmpty() && Files.isDirectory(path.resolve("usr/share/doc/containerd"))
                ? Map.of("containerd", "0")
                : versions;
    }

    /** Returns the newer versions that the last update check found, by package. */
    Map<String, String> newer() throws IOException {
        return read(NEWER);
    }

    void recordNewer(Map<String, String> versions) throws IOException {
        write(NEWER, versions);
    }

    Instant lastChecked() throws IOException {
        var file = path.resolve(NEWER);
        return Files.exists(file) ? Files.getLastModifiedTime(file).toInstant() : Instant.MIN;
    }

    private Map<String, String> read(String name) throws IOException {
        var versions = new TreeMap<String, String>();
        var file = path.resolve(name);
        for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            var words = line.split(" ", 2);
            if (words.length == 2) {
                versions.put(words[0], words[1]);
            }
        }
        return versions;
    }

    private void write(String name, Map<String, String> versions) throws IOException {
        DurableFiles.write(
                path.resolve(name),
                versions.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue() + "\n")
                        .collect(Collectors.joining()));
    }
}
