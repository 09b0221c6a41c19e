package dev.kaptan.agent.staticpod;

import dev.kaptan.service.FileErrors;
import dev.kaptan.service.FileLimit;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the static Pod manifests in a directory, reparsing only changed files. If a file cannot be
 * parsed, for example while it is being written, its last valid Pod is kept.
 */
final class StaticPodManifestReader {
    private static final Logger LOG = LoggerFactory.getLogger(StaticPodManifestReader.class);

    private final Path directory;
    private final String node;
    private Map<Path, CachedManifest> files = Map.of();

    private record CachedManifest(FileTime changed, long size, @Nullable Pod pod) {}

    StaticPodManifestReader(Path directory, String node) {
        this.directory = directory;
        this.node = node;
    }

    /**
     * Returns the Pods in the directory. If two have the same name, uses the one whose file name
     * sorts first.
     */
    Collection<Pod> read() {
        var now = new HashMap<Path, CachedManifest>();
        var pods = new LinkedHashMap<String, Pod>();
        for (var file : list()) {
            var cachedManifest = read(file);
            now.put(file, cachedManifest);
            var pod = cachedManifest.pod();
            if (pod != null) {
                var meta = pod.getMetadata();
                pods.putIfAbsent(meta.getNamespace() + "/" + meta.getName(), pod);
            }
        }
        files = now;
        return pods.values();
    }

    private List<Path> list() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var entries = Files.list(directory)) {
            return entries.filter(file -> !file.getFileName().toString().startsWith("."))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            LOG.warn("the manifests in {} cannot be read: {}", directory, FileErrors.message(e));
            return List.copyOf(files.keySet());
        }
    }

    private CachedManifest read(Path file) {
        var before = files.get(file);
        var old = before == null ? null : before.pod();
        try {
            var changed = Files.getLastModifiedTime(file);
            long size = Files.size(file);
            if (before != null && before.changed().equals(changed) && before.size() == size) {
                return before;
            }
            return new CachedManifest(changed, size, parse(file, old));
        } catch (IOException e) {
            LOG.debug("{} vanishes while it is read", file, e);
            return new CachedManifest(FileTime.fromMillis(0), -1, old);
        }
    }

    private @Nullable Pod parse(Path file, @Nullable Pod old) throws IOException {
        try {
            return StaticPodParser.read(
                    file.getFileName().toString(), FileLimit.MANIFEST.readString(file), node);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (RuntimeException | FileSystemException e) { // no API server has validated the file
            LOG.warn("{} is no manifest of a Pod: {}", file, e.getMessage());
            return old;
        }
    }
}
