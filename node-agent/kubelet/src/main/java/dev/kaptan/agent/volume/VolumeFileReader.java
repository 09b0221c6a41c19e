package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.Set;

/**
 * Reads a file from a volume that containers can write to. A container can replace any path with a
 * symlink at any time, so the directories are opened one by one without following links.
 */
final class VolumeFileReader {

    private static final int MAX_BYTES = 1 << 20;

    private VolumeFileReader() {}

    /**
     * @throws IOException if the path leads out of the volume, or not to a small regular file
     */
    static String read(Path volume, String file) throws IOException {
        Path root = volume.toRealPath();
        Path real = Path.of(root.toString(), file).toRealPath();
        if (!real.startsWith(root) || real.equals(root)) {
            throw new IOException("it is not a file of the volume");
        }
        try (var directory = SecureDirectories.open(root)) {
            return read(directory, root.relativize(real));
        }
    }

    private static String read(SecureDirectoryStream<Path> directory, Path file)
            throws IOException {
        if (file.getNameCount() > 1) {
            try (var child =
                    directory.newDirectoryStream(file.getName(0), LinkOption.NOFOLLOW_LINKS)) {
                return read(child, file.subpath(1, file.getNameCount()));
            }
        }
        var attributes =
                directory
                        .getFileAttributeView(
                                file, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .readAttributes();
        if (!attributes.isRegularFile()) {
            throw new IOException("it is not a regular file");
        }
        try (var channel =
                directory.newByteChannel(
                        file, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS))) {
            // The size of the open file also rules out a device that has replaced it meanwhile.
            long size = channel.size();
            if (size > MAX_BYTES) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes");
            }
            return new String(
                    Channels.newInputStream(channel).readNBytes((int) size),
                    StandardCharsets.UTF_8);
        }
    }
}
