package dev.kaptan.agent.copy;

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
 * An open file of Linux, for what java.nio cannot do: hold a file of whatever type without waiting
 * for it, share its blocks, find its holes (open(2), ioctl_ficlone(2), lseek(2), syncfs(2)).
 */
final class NativeFile implements AutoCloseable {

    /** Gets hold of a file without opening what it stands for, such as a pipe. */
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

    /** The C library's functions; each call brings its error along. */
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

    /** What a call returned, or the negative number of its error. */
    private static long call(LibcCall call) {
        try (var arena = Arena.ofConfined()) {
            var error = arena.allocate(LibcFunctions.ERROR);
            long result = call.run(error);
            return result < 0 ? -(long) error.get(JAVA_INT, 0) : result;
        } catch (Throwable e) {
            throw new IllegalStateException("the C library cannot be called", e);
        }
    }

    private NativeFile(int descriptor) {
        this.descriptor = descriptor;
    }

    private static long open(Path path, int flags) {
        try (var arena = Arena.ofConfined()) {
            var name = bytes(path);
            var text = arena.allocate(name.length + 1L);
            MemorySegment.copy(
                    name, 0, text, java.lang.foreign.ValueLayout.JAVA_BYTE, 0, name.length);
            return call(error ->
                    (int) LibcFunctions.OPEN.invokeExact(error, text, flags | O_CLOEXEC, OWNER_ONLY));
        }
    }

    /** Names of files need not be text in any character set; only URIs tell their bytes. */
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

    private static NativeFile opened(Path path, long result) throws IOException {
        if (result < 0) {
            throw new IOException(path + " cannot be opened: error " + -result);
        }
        return new NativeFile((int) result);
    }

    /** Gets hold of what is there, following links; null if nothing is. Never waits. */
    static @Nullable NativeFile hold(Path path) throws IOException {
        long result = open(path, O_PATH);
        return result == -ENOENT ? null : opened(path, result);
    }

    /** Opens a regular file to be read. */
    static NativeFile read(Path path) throws IOException {
        return opened(path, open(path, 0));
    }

    /** Makes a file that is not there, for its owner alone, and opens it to be written. */
    static NativeFile create(Path path) throws IOException {
        return opened(path, open(path, O_WRONLY | O_CREAT | O_EXCL));
    }

    /** Leads to this very file, whatever happens to its name, as long as it is open. */
    Path path() {
        return Path.of("/proc/self/fd", Integer.toString(descriptor));
    }

    /** Shares the blocks of another file, which costs no room; false where they cannot be. */
    boolean cloneFrom(NativeFile source) {
        return call(error ->
                (int) LibcFunctions.IOCTL.invokeExact(error, descriptor, FICLONE, source.descriptor))
                == 0;
    }

    /** Where the next data begin; -1 if only a hole follows. */
    long data(long from) throws IOException {
        long found = seek(from, SEEK_DATA);
        if (found < 0 && found != -ENXIO) {
            throw new IOException("a file cannot be read: error " + -found);
        }
        return Math.max(found, -1);
    }

    /** Where the next hole begins, be it the end of the file. */
    long hole(long from) throws IOException {
        long found = seek(from, SEEK_HOLE);
        if (found < 0) {
            throw new IOException("a file cannot be read: error " + -found);
        }
        return found;
    }

    private long seek(long from, int what) {
        return call(error -> (long) LibcFunctions.LSEEK.invokeExact(error, descriptor, from, what));
    }

    /** Changes the size; what is added is a hole. */
    void resize(long size) throws IOException {
        long result = call(error -> (int) LibcFunctions.FTRUNCATE.invokeExact(error, descriptor, size));
        if (result < 0) {
            throw new IOException("a file cannot be resized: error " + -result);
        }
    }

    /** Has everything written to disk that the file system has not written yet. */
    void sync() throws IOException {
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
