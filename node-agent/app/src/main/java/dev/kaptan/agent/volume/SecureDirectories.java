package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;

/** Directories that stay what they are, whatever a container puts in their place meanwhile. */
final class SecureDirectories {

    private SecureDirectories() {}

    static SecureDirectoryStream<Path> open(Path directory) throws IOException {
        return secure(Files.newDirectoryStream(directory));
    }

    private static SecureDirectoryStream<Path> secure(DirectoryStream<Path> stream) {
        if (stream instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        throw new IllegalStateException("this system opens no directories by their parents");
    }
}
