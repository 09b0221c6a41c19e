package dev.kaptan.runtime.tar;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * The regular files of a tar archive, in a directory, for a reader that needs them in another
 * order. They get numeric file names, because the archive's names are untrusted.
 */
public final class SpooledArchive {
    private final Map<String, Path> files = new HashMap<>();
    private final Map<String, String> links = new HashMap<>();

    /** Reads the whole archive into an empty directory. */
    public SpooledArchive(InputStream in, Path directory) throws IOException {
        var archive = new TarReader(in);
        long count = 0;
        for (var entry = archive.next(); entry != null; entry = archive.next()) {
            var name = normalize(entry.name());
            switch (entry.kind()) {
                case FILE -> {
                    var file = directory.resolve(Long.toString(count++));
                    Files.copy(archive.content(), file);
                    files.put(name, file);
                }
                case SYMBOLIC_LINK -> links.put(name, normalize(name + "/../" + entry.link()));
                case HARD_LINK -> links.put(name, normalize(entry.link()));
                case DIRECTORY, OTHER -> {}
            }
        }
    }

    /** {@link Path} would reject the names that the JVM's charset lacks. */
    private static String normalize(String name) {
        var parts = new ArrayDeque<String>();
        for (var part : name.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return String.join("/", parts);
    }

    /**
     * Returns the content of a regular file, or of a link to one.
     *
     * @throws IOException if the archive has none of that name
     */
    public Path file(String name) throws IOException {
        var normal = normalize(name);
        var file = files.get(links.getOrDefault(normal, normal));
        if (file == null) {
            throw new IOException("the engine's archive lacks " + normal);
        }
        return file;
    }
}
