package dev.kaptan.linux;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A Linux file descriptor for operations that java.nio lacks: opening any file type without
 * blocking, reflinks, and finding holes (open(2), ioctl_ficlone(2), lseek(2), syncfs(2)).
 */
public final class NativeFileDescriptor implements AutoCloseable {

    /**
     * The open(2) flag that returns a descriptor without opening the file, so a pipe cannot block.
     */
    private static final int O_PATH = 0x200000;

    private static final int O_CLOEXEC = 0x80000;
    private static final int O_CREAT = 0x40;
    private static final int O_EXCL = 0x80;
    private static final int O_WRONLY = 1;
    private static final int OWNER_ONLY = 0600;

    private static final long FICLONE = 0x40049409;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final int ENOENT = 2;
    private static final int ENXIO = 6;
    private static final int ENODATA = 61;
    private static final int ENOTSUP = 95;

    private final int descriptor;

    private NativeFileDescriptor(int descriptor) {
        this.descriptor = descriptor;
    }

    private static long open(Path path, int flags) {
        var name = bytes(path);
        return CFunction.OPEN.call(
                Arrays.copyOf(name, name.length + 1), flags | O_CLOEXEC, OWNER_ONLY);
    }

    /**
     * Returns the path's raw bytes. Decodes them from its URI, because converting to a string would
     * corrupt names that are invalid in the JVM's charset.
     */
    private static byte[] bytes(Path path) {
        var escaped = path.toUri().getRawPath();
        var bytes = new ByteArrayOutputStream(escaped.length());
        for (int i = 0; i < escaped.length(); i++) {
            if (escaped.charAt(i) == '%') {
                bytes.write(Integer.parseInt(escaped.substring(i + 1, i + 3), 16));
                i += 2;
            } else {
                bytes.write(escaped.charAt(i));
            }
        }
        return bytes.toByteArray();
    }

    private static NativeFileDescriptor opened(Path path, long result) throws IOException {
        if (result < 0) {
            throw new IOException(path + " cannot be opened: error " + -result);
        }
        return new NativeFileDescriptor((int) result);
    }

    /** Opens the path with O_PATH, following symlinks; null if it does not exist. Never blocks. */
    public static @Nullable NativeFileDescriptor openPath(Path path) throws IOException {
        long result = open(path, O_PATH);
        return result == -ENOENT ? null : opened(path, result);
    }

    /** Opens a regular file for reading. */
    public static NativeFileDescriptor read(Path path) throws IOException {
        return opened(path, open(path, 0));
    }

    /** Creates a new file with owner-only permissions and opens it for writing. */
    public static NativeFileDescriptor create(Path path) throws IOException {
        return opened(path, open(path, O_WRONLY | O_CREAT | O_EXCL));
    }

    /**
     * Returns a path that refers to this file while it is open, even if it is renamed or replaced.
     */
    public Path path() {
        return Path.of("/proc/self/fd", Integer.toString(descriptor));
    }

    /** Makes this file a reflink copy of the source. Returns false if that is not possible. */
    public boolean cloneFrom(NativeFileDescriptor source) {
        return CFunction.IOCTL.call(descriptor, FICLONE, source.descriptor) == 0;
    }

    /** Returns the offset of the next data in a sparse file, or -1 if only a hole follows. */
    public long seekData(long from) throws IOException {
        long found = seek(from, SEEK_DATA);
        if (found < 0 && found != -ENXIO) {
            throw new IOException("a file cannot be read: error " + -found);
        }
        return Math.max(found, -1);
    }

    /** Returns the offset of the next hole, which may be the end of the file. */
    public long seekHole(long from) throws IOException {
        long found = seek(from, SEEK_HOLE);
        if (found < 0) {
            throw new IOException("a file cannot be read: error " + -found);
        }
        return found;
    }

    private long seek(long from, int what) {
        return CFunction.LSEEK.call(descriptor, from, what);
    }

    /**
     * Gives another file this one's extended attribute of any namespace, if it has it (xattr(7)).
     */
    public void copyAttributeTo(Path target, String name) throws IOException {
        var source = path().toString();
        long size = CFunction.GETXATTR.call(source, name, 0L, 0L);
        if (size == -ENODATA || size == -ENOTSUP) {
            return;
        }
        var value = new byte[(int) Math.max(0, size)];
        long result = size < 0 ? size : CFunction.GETXATTR.call(source, name, value, size);
        if (result >= 0) {
            var to = bytes(target);
            result =
                    CFunction.SETXATTR.call(
                            Arrays.copyOf(to, to.length + 1), name, value, result, 0);
        }
        if (result < 0) {
            throw new IOException(
                    "%s of %s cannot be copied: error %d"
                            .formatted(name, target.getFileName(), -result));
        }
    }

    /** Sets the file size. Growing the file allocates no disk space. */
    public void resize(long size) throws IOException {
        long result = CFunction.FTRUNCATE.call(descriptor, size);
        if (result < 0) {
            throw new IOException("a file cannot be resized: error " + -result);
        }
    }

    /** Allocates disk space for the file without writing it. */
    public void allocate(long size) throws IOException {
        long result = CFunction.FALLOCATE.call(descriptor, 0, 0L, size);
        if (result < 0) {
            throw new IOException("disk space cannot be allocated: error " + -result);
        }
    }

    /** Flushes all pending writes of the file system to disk. */
    public void sync() throws IOException {
        long result = CFunction.SYNCFS.call(descriptor);
        if (result < 0) {
            throw new IOException("the copy cannot be written to disk: error " + -result);
        }
    }

    @Override
    public void close() {
        CFunction.CLOSE.call(descriptor);
    }
}
