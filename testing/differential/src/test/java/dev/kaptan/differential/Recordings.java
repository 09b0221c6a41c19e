package dev.kaptan.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The recorded results of one release of upstream: files in {@code recordings/RELEASE/} with one
 * JSON document on each line.
 */
public record Recordings(KubernetesRelease release) {
    private static final Path DIRECTORY = Path.of("recordings");

    /** Returns the releases that have recorded a suite, such as {@code crd}, newest first. */
    public static List<Recordings> of(String suite) {
        var recorded =
                KubernetesRelease.ALL.reversed().stream()
                        .map(Recordings::new)
                        .filter(each -> Files.isDirectory(each.directory().resolve(suite)))
                        .toList();
        assertThat(recorded).as("the recordings of " + suite).isNotEmpty();
        return recorded;
    }

    /** Returns the recordings of the release of upstream's programs. */
    public static Recordings ofUpstream() {
        return new Recordings(UpstreamControlPlane.release());
    }

    /**
     * Returns whether {@code -Dkaptan.rewrite=golden} asks to write recordings and generated files
     * again.
     */
    public static boolean isRewriting() {
        return System.getProperty("kaptan.rewrite", "").equals("golden");
    }

    /**
     * @param name a path below the directory of the release, without the extension
     */
    public List<JsonNode> read(String name) {
        try {
            return Files.readAllLines(file(name)).stream().map(Json::parse).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("record it with -P nightly -Dkaptan.rewrite=golden", e);
        }
    }

    /**
     * Returns the lines that no newer release has recorded. A replay is short if it leaves out the
     * others, which the replay of that release covers.
     */
    public Set<JsonNode> ownLines(String name) {
        var lines = new LinkedHashSet<>(read(name));
        KubernetesRelease.ALL.stream()
                .filter(other -> !release.isAtLeast(other))
                .map(Recordings::new)
                .filter(newer -> newer.has(name))
                .forEach(newer -> newer.read(name).forEach(lines::remove));
        return lines;
    }

    public boolean has(String name) {
        return Files.exists(file(name));
    }

    /** Replaces a recording if {@link #isRewriting}. */
    public void offer(String name, List<? extends JsonNode> lines) {
        if (!isRewriting()) {
            return;
        }
        try {
            Files.createDirectories(file(name).getParent());
            Files.write(file(name), lines.stream().map(JsonNode::toString).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path file(String name) {
        return directory().resolve(name + ".jsonl");
    }

    private Path directory() {
        return DIRECTORY.resolve(release.toString());
    }

    @Override
    public String toString() {
        return release.toString();
    }
}
