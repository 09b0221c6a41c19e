package dev.kaptan.agent.plugin;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * A plugin's registration socket. A recreated socket counts as a new plugin, because its server has
 * restarted and expects a new registration.
 *
 * @param fileKey the socket's device and inode, which a recreated socket may reuse
 */
record RegistrationSocket(Path socket, @Nullable Object fileKey, FileTime modified) {

    static RegistrationSocket at(Path socket) throws IOException {
        var attributes =
                Files.readAttributes(socket, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return new RegistrationSocket(socket, attributes.fileKey(), attributes.lastModifiedTime());
    }
}
