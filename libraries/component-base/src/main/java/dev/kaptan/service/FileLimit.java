package dev.kaptan.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads a whole file that a user provides or may edit, up to a size (docs/reference/limits.md). It
 * may also be a pipe. Unlike with {@link Files#readString}, each error names the file.
 */
public enum FileLimit {
    /** Options, policies, keys, certificates and Kaptan's own records. */
    SETTINGS(4),
    /** Kubernetes objects, values and kubeconfigs. */
    MANIFEST(32);

    private final int mebibytes;

    FileLimit(int mebibytes) {
        this.mebibytes = mebibytes;
    }

    /** Returns the largest size. */
    public int bytes() {
        return mebibytes << 20;
    }

    public byte[] readBytes(Path file) throws FileSystemException {
        try (var in = Files.newInputStream(file)) {
            requireWithin(Files.size(file), file.toString());
            return readBytes(in, file.toString());
        } catch (IOException e) {
            throw named(e, file.toString());
        }
    }

    /**
     * @param name stands for the stream in the error
     */
    public byte[] readBytes(InputStream in, String name) throws IOException {
        var content = in.readNBytes(bytes() + 1);
        requireWithin(content.length, name);
        return content;
    }

    /** Reads a file as UTF-8. */
    public String readString(Path file) throws FileSystemException {
        return decode(readBytes(file), file.toString());
    }

    /** Reads a stream as UTF-8. */
    public String readString(InputStream in, String name) throws IOException {
        return decode(readBytes(in, name), name);
    }

    private static String decode(byte[] content, String name) throws FileSystemException {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
        } catch (CharacterCodingException e) {
            throw named(e, name);
        }
    }

    public List<String> readLines(Path file) throws FileSystemException {
        return readString(file).lines().toList();
    }

    private void requireWithin(long size, String name) throws FileSystemException {
        if (size > bytes()) {
            throw new FileSystemException(
                    name, null, "is larger than the limit of " + mebibytes + " MiB");
        }
    }

    private static FileSystemException named(IOException failure, String file) {
        if (failure instanceof FileSystemException named) {
            return named;
        }
        var named = new FileSystemException(file, null, FileErrors.message(failure));
        named.initCause(failure);
        return named;
    }
}
