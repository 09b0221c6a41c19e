package dev.kaptan.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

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

    private final int descriptor;

    /** Handles to the C library's functions; each call captures errno. */
    private static final class LibcFunctions {
        private static final Linker LINKER = Linker.nativeLinker();
        private static final MemoryLayout ERROR = Linker.Option.captureStateLayout();

        private static final MethodHandle OPEN =
                function(
                        "open",
                        FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT),
                        Linker.Option.firstVariadicArg(2));
        private static final MethodHandle IOCTL =
                function(
                        "ioctl",
                        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT),
                        Linker.Option.firstVariadicArg(2));
        private static final MethodHandle LSEEK =
                function("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
        private static final MethodHandle FTRUNCATE =
                function("ftruncate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG));
        private static final MethodHandle FALLOCATE =
                function(
                        "fallocate",
                        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
        private static final MethodHandle SYNCFS =
                function("syncfs", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
        private static final MethodHandle CLOSE =
                function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

        private static MethodHandle function(
                String name, FunctionDescriptor type, Linker.Option... options) {
            var all = new Linker.Option[options.length + 1];
            System.arraycopy(options, 0, all, 0, options.length);
            all[options.length] = Linker.Option.captureCallState("errno");
            return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, all);
        }
    }

    private interface LibcCall {
        long run(MemorySegment error) throws Throwable;
    }

    /** Returns the call's result, or the negated errno. */
    private static long call(LibcCall call) {
        try (var arena = Arena.ofConfined()) {
            var error = arena.allocate(LibcFunctions.ERROR);
            long result = call.run(error);
            return result < 0 ? -(long) error.get(JAVA_INT, 0) : result;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the C library", e);
        }
    }

    private NativeFileDescriptor(int descriptor) {
        this.descriptor = descriptor;
    }

    private static long open(Path path, int flags) {
        try (var arena = Arena.ofConfined()) {
            var name = bytes(path);
            var text = arena.allocate(name.length + 1L);
            MemorySegment.copy(
                    name, 0, text, java.lang.foreign.ValueLayout.JAVA_BYTE, 0, name.length);
            return call(error ->
                    (int)
                            LibcFunctions.OPEN.invokeExact(
                                    error, text, flags | O_CLOEXEC, OWNER_ONLY));
        }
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
        return call(error ->
                (int)
                        LibcFunctions.IOCTL.invokeExact(
                                error, descriptor, FICLONE, source.descriptor))
                == 0;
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
        return call(error -> (long) LibcFunctions.LSEEK.invokeExact(error, descriptor, from, what));
    }

    /** Sets the file size. Growing the file allocates no disk space. */
    public void resize(long size) throws IOException {
        long result =
                call(error -> (int) LibcFunctions.FTRUNCATE.invokeExact(error, descriptor, size));
        if (result < 0) {
            throw new IOException("a file cannot be resized: error " + -result);
        }
    }

    /** Allocates disk space for the file without writing it. */
    public void allocate(long size) throws IOException {
        long result =
                call(error ->
                        (int) LibcFunctions.FALLOCATE.invokeExact(error, descriptor, 0, 0L, size));
        if (result < 0) {
            throw new IOException("disk space cannot be allocated: error " + -result);
        }
    }

    /** Flushes all pending writes of the file system to disk. */
    public void sync() throws IOException {
        long result = call(error -> (int) LibcFunctions.SYNCFS.invokeExact(error, descriptor));
        if (result < 0) {
            throw new IOException("the copy cannot be written to disk: error " + -result);
        }
    }

    @Override
    public void close() {
        long ignored = call(error -> (int) LibcFunctions.CLOSE.invokeExact(error, descriptor));
    }
}
