package dev.kaptan.linux;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Linux file descriptor for operations that java.nio lacks: opening any file type without
 * blocking, reflinks, and finding holes (open(2), ioctl_ficlone(2), lseek(2), syncfs(2)).
 */
public final class NativeFileDescriptor implements AutoCloseable {

    /**
     * The open(2) flag that returns a descriptor without opening the file, so a pipe cannot block.
     */
    static final int O_PATH = 0x200000;

    static final int O_CLOEXEC = 0x80000;
    static final int OWNER_ONLY = 0600;

    /** O_WRONLY, O_CREAT and O_EXCL. */
    static final int CREATE = 1 | 0x40 | 0x80;

    private static final long FICLONE = 0x40049409;
    private static final int SEEK_SET = 0;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final long UTIME_OMIT = (1 << 30) - 2;

    /** The most bytes of a file's attribute names, and of one value. */
    private static final int XATTR_MAX = 1 << 16;

    private static final int USUAL_XATTR = 256;

    private final int descriptor;

    private NativeFileDescriptor(int descriptor) {
        this.descriptor = descriptor;
    }

    int number() {
        return descriptor;
    }

    private static long open(Path path, int flags) {
        return CFunction.OPEN.call(FileName.of(path).terminated(), flags | O_CLOEXEC, OWNER_ONLY);
    }

    static NativeFileDescriptor opened(Object name, long result) throws IOException {
        return new NativeFileDescriptor((int) Errno.check(result, name, "opened"));
    }

    /** Opens the path with O_PATH, following symlinks; null if it does not exist. Never blocks. */
    public static @Nullable NativeFileDescriptor openPath(Path path) throws IOException {
        long result = open(path, O_PATH);
        return result == -Errno.ENOENT ? null : opened(path, result);
    }

    /** Opens a regular file or a directory for reading. */
    public static NativeFileDescriptor read(Path path) throws IOException {
        return opened(path, open(path, 0));
    }

    /** Creates a new file with owner-only permissions and opens it for writing. */
    public static NativeFileDescriptor create(Path path) throws IOException {
        return opened(path, open(path, CREATE));
    }

    /** Opens this regular file or directory again, for reading. An error has the given name. */
    public NativeFileDescriptor reopen(FileName name) throws IOException {
        return opened(name, open(path(), 0));
    }

    /** Returns an entry of this directory, or with {@link FileName#SELF} this file. */
    public DirectoryEntry entry(FileName name) {
        return new DirectoryEntry(this, name);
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
        return found == -Errno.ENXIO ? -1 : Errno.check(found, "a file", "read");
    }

    /** Returns the offset of the next hole, which may be the end of the file. */
    public long seekHole(long from) throws IOException {
        long found = seek(from, SEEK_HOLE);
        return found == -Errno.ENXIO ? from : Errno.check(found, "a file", "read");
    }

    private long seek(long from, int what) {
        return CFunction.LSEEK.call(descriptor, from, what);
    }

    /**
     * Copies bytes to the same offset of another file, within the kernel.
     *
     * @return how many it has copied, which is 0 at the end of this file
     */
    public long copyTo(NativeFileDescriptor target, long offset, int count) throws IOException {
        if (offset > 0) {
            Errno.check(target.seek(offset, SEEK_SET), "a file", "copied");
        }
        return Errno.check(
                CFunction.SENDFILE.call(target.descriptor, descriptor, longs(offset), count),
                "a file",
                "copied");
    }

    private static byte[] longs(long... values) {
        var bytes = ByteBuffer.allocate(values.length * Long.BYTES).order(ByteOrder.nativeOrder());
        bytes.asLongBuffer().put(values);
        return bytes.array();
    }

    /** Returns the names of the extended attributes of all namespaces (xattr(7)). */
    public List<FileName> attributeNames() throws IOException {
        var names = new byte[USUAL_XATTR];
        long size = CFunction.FLISTXATTR.call(descriptor, names, names.length);
        if (size == -Errno.ERANGE) {
            names = new byte[XATTR_MAX];
            size = CFunction.FLISTXATTR.call(descriptor, names, names.length);
        }
        if (size == 0 || size == -Errno.ENOTSUP) {
            return List.of();
        }
        var text =
                new String(names, 0, (int) Errno.check(size, "attributes", "listed"), ISO_8859_1);
        return Stream.of(text.split("\0")).map(FileName::new).toList();
    }

    /** Returns the value of an extended attribute, or null if the file lacks it. */
    public byte @Nullable [] attribute(FileName name) throws IOException {
        var value = new byte[USUAL_XATTR];
        long size = CFunction.FGETXATTR.call(descriptor, name.terminated(), value, value.length);
        if (size == -Errno.ERANGE) {
            value = new byte[XATTR_MAX];
            size = CFunction.FGETXATTR.call(descriptor, name.terminated(), value, value.length);
        }
        return size == -Errno.ENODATA
                ? null
                : Arrays.copyOf(value, (int) Errno.check(size, name, "read"));
    }

    /** Sets an extended attribute. Returns false if the file system has none of that kind. */
    public boolean setAttribute(FileName name, byte[] value) throws IOException {
        long result =
                CFunction.FSETXATTR.call(descriptor, name.terminated(), value, value.length, 0);
        return result != -Errno.ENOTSUP && Errno.check(result, name, "set") >= 0;
    }

    /** Sets the permissions, with the setuid, setgid and sticky bits. */
    public void setMode(int mode) throws IOException {
        Errno.check(CFunction.FCHMOD.call(descriptor, mode & 07777), "a file's mode", "set");
    }

    public void setModified(Instant time) throws IOException {
        var times = longs(0, UTIME_OMIT, time.getEpochSecond(), time.getNano());
        Errno.check(CFunction.FUTIMENS.call(descriptor, times), "a file's time", "set");
    }

    /** Sets the file size. Growing the file allocates no disk space. */
    public void resize(long size) throws IOException {
        Errno.check(CFunction.FTRUNCATE.call(descriptor, size), "a file", "resized");
    }

    /** Allocates disk space for the file without writing it. */
    public void allocate(long size) throws IOException {
        Errno.check(CFunction.FALLOCATE.call(descriptor, 0, 0L, size), "disk space", "allocated");
    }

    /** Flushes all pending writes of the file system to disk. */
    public void sync() throws IOException {
        Errno.check(CFunction.SYNCFS.call(descriptor), "the copy", "written to disk");
    }

    @Override
    public void close() {
        CFunction.CLOSE.call(descriptor);
    }
}
