package dev.kaptan.agent.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;

/**
 * Copies user extended attributes ({@code user.*}, xattr(7)).
 *
 * @param supported whether the source and target file systems both support them
 */
record UserXattrCopier(boolean supported) {

    static UserXattrCopier between(Path source, Path target) throws IOException {
        return new UserXattrCopier(has(source) && has(target));
    }

    private static boolean has(Path path) throws IOException {
        return Files.getFileStore(path)
                .supportsFileAttributeView(UserDefinedFileAttributeView.class);
    }

    void copy(Path from, Path to) throws IOException {
        if (!supported) {
            return;
        }
        var source = Files.getFileAttributeView(from, UserDefinedFileAttributeView.class);
        var names = source.list();
        if (names.isEmpty()) {
            return;
        }
        var target = Files.getFileAttributeView(to, UserDefinedFileAttributeView.class);
        for (var name : names) {
            var value = ByteBuffer.allocate(source.size(name));
            int read = source.read(name, value);
            int written = target.write(name, value.limit(read).flip());
        }
    }
}
