package dev.kaptan.agent.plugin;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * A socket by which something registers. One that was made anew is another plug-in: its server
 * started again and wants to hear of its registration.
 *
 * @param file the file system's name of the socket, which may be given again
 */
record RegistrationSocket(Path socket, @Nullable Object file, FileTime made) {

    static RegistrationSocket at(Path socket) throws IOException {
        var attributes =
                Files.readAttributes(socket, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return new RegistrationSocket(socket, attributes.fileKey(), attributes.lastModifiedTime());
    }
}
