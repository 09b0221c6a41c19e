package dev.kaptan.agent.image;

import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides which images the agent may remove (ADR 30). On the embedded engine, those are all but the
 * built-in ones. Any other engine also holds the user's images, so the agent records the images
 * that it pulled, and the local builds that its Pods ran before they ran another one of that
 * repository.
 */
public final class ImageOwnership {
    /** The prefix of a key that names a repository. Its values are an image's ID and tags. */
    private static final String LAST_RUN = "last-run/";

    private static final Pattern ID = Pattern.compile("sha256:\\p{XDigit}{64}");

    private final Path file;
    private final boolean embeddedEngine;

    /** The tags of the removable images by their ID, and the {@link #LAST_RUN} entries. */
    private final Map<String, Set<String>> references;

    /**
     * @param nodeDirectory the directory that stores the record
     */
    public ImageOwnership(Path nodeDirectory, boolean embeddedEngine) {
        this.file = nodeDirectory.resolve("pulled-images");
        this.embeddedEngine = embeddedEngine;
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

    /** Records that a Pod runs an image that was on the host already. */
    synchronized void recordUse(ImageName name, Image image) {
        var key = LAST_RUN + name.repository();
        var previous = references.getOrDefault(key, Set.of());
        if (embeddedEngine || previous.contains(image.id()) || references.containsKey(image.id())) {
            return;
        }
        previous.stream()
                .filter(each -> ID.matcher(each).matches())
                .forEach(id -> references.put(id, previous));
        var tag = ImageReference.withTag(ImageReference.familiar(name.text()));
        references.put(key, new TreeSet<>(List.of(image.id(), tag)));
        write();
    }

    /**
     * Returns whether the image may be removed once it is unused. A tag of the user's prevents it.
     */
    public synchronized boolean isCollectable(Image image) {
        if (embeddedEngine) {
            return image.tags().stream().allMatch(tag -> BuiltInImage.of(tag).isEmpty());
        }
        var known = references.get(image.id());
        return known != null && known.containsAll(image.tags());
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
            DurableFiles.write(file, text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
