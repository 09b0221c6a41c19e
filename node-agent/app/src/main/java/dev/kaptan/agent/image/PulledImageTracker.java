package dev.kaptan.agent.image;

import dev.kaptan.runtime.Image;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * Persistently tracks the images that this agent pulled to the host. All other images belong to the
 * user: they were already present, or were built or loaded by hand.
 */
public final class PulledImageTracker {
    private final Path file;
    private final Map<String, Set<String>> references;

    /**
     * @param file the file that stores the list of pulled images
     */
    public PulledImageTracker(Path file) {
        this.file = file;
        this.references = read(file);
    }

    private static Map<String, Set<String>> read(Path file) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
        } catch (NoSuchFileException first) {
            return new HashMap<>();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var found = new HashMap<String, Set<String>>();
        properties
                .stringPropertyNames()
                .forEach(id ->
                        found.put(
                                id, new TreeSet<>(List.of(properties.getProperty(id).split(",")))));
        return found;
    }

    /**
     * Records a pull.
     *
     * @param before the image's tags before the pull; null if the image was not on the host
     */
    synchronized void recordPull(Image image, @Nullable List<String> before) {
        if (before != null && !references.containsKey(image.id())) {
            return;
        }
        var names = new TreeSet<>(references.getOrDefault(image.id(), Set.of()));
        image.tags().stream()
                .filter(tag -> before == null || !before.contains(tag))
                .forEach(names::add);
        if (!names.equals(references.put(image.id(), names))) {
            write();
        }
    }

    /** Returns whether the agent pulled the image and nobody else has tagged it since. */
    synchronized boolean isOwnedByAgent(String id, List<String> tags) {
        var known = references.get(id);
        return known != null && known.containsAll(tags);
    }

    synchronized void recordRemoval(String id) {
        if (references.remove(id) != null) {
            write();
        }
    }

    private void write() {
        var properties = new Properties();
        references.forEach((id, names) -> properties.setProperty(id, String.join(",", names)));
        var text = new StringWriter();
        try {
            properties.store(text, null);
            Files.createDirectories(file.getParent());
            var fresh = file.resolveSibling(file.getFileName() + ".new");
            Files.writeString(fresh, text.toString());
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
