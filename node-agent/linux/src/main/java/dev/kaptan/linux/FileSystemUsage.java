package dev.kaptan.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The usage of a file system, as {@code df} shows it.
 *
 * @param capacityBytes the size of the whole file system
 * @param availableBytes the space available to non-root users
 * @param usedBytes the space used by all its files
 * @param inodes the total number of inodes; 0 if unlimited or unknown
 * @param inodesFree the number of free inodes
 */
public record FileSystemUsage(
        long capacityBytes, long availableBytes, long usedBytes, long inodes, long inodesFree) {

    /** Calls statvfs, because Java's {@code FileStore} does not report inodes. */
    private static final class Statvfs {

        /**
         * The buffer size, which is larger than {@code struct statvfs} in any libc for 64-bit
         * Linux.
         */
        private static final long SIZE = 256;

        /** Indexes of the eight-byte fields of {@code struct statvfs}. */
        private static final int BLOCK_SIZE = 1;

        private static final int BLOCKS = 2;
        private static final int FREE = 3;
        private static final int AVAILABLE = 4;
        private static final int FILES = 5;
        private static final int FILES_FREE = 6;

        private static final MethodHandle STATVFS =
                Linker.nativeLinker()
                        .downcallHandle(
                                Linker.nativeLinker().defaultLookup().findOrThrow("statvfs"),
                                FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));

        static FileSystemUsage of(Path path) throws IOException {
            try (var arena = Arena.ofConfined()) {
                MemorySegment result = arena.allocate(SIZE, Long.BYTES);
                if (call(arena.allocateFrom(path.toString()), result) != 0) {
                    throw new IOException("the file system of " + path + " cannot be measured");
                }
                long block = number(result, BLOCK_SIZE);
                return new FileSystemUsage(
                        block * number(result, BLOCKS),
                        block * number(result, AVAILABLE),
                        block * (number(result, BLOCKS) - number(result, FREE)),
                        number(result, FILES),
                        number(result, FILES_FREE));
            }
        }

        private static int call(MemorySegment path, MemorySegment result) {
            try {
                return (int) STATVFS.invokeExact(path, result);
            } catch (Throwable e) {
                throw new IllegalStateException("cannot call the C library", e);
            }
        }

        private static long number(MemorySegment result, int index) {
            return result.getAtIndex(JAVA_LONG, index);
        }
    }

    /**
     * Returns the usage of the file system that contains a path. The native call can block
     * indefinitely on an unreachable network file system, so do not call this on a virtual thread.
     */
    public static FileSystemUsage of(Path path) throws IOException {
        if (System.getProperty("os.name").equals("Linux")) {
            return Statvfs.of(path);
        }
        var store = Files.getFileStore(path);
        return new FileSystemUsage(
                store.getTotalSpace(),
                store.getUsableSpace(),
                store.getTotalSpace() - store.getUnallocatedSpace(),
                0,
                0);
    }
}
