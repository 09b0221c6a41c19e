package dev.kaptan.runtime.host;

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
 * How full a file system is, as {@code df} shows it.
 *
 * @param capacityBytes of the whole file system
 * @param availableBytes that users other than root may still fill
 * @param usedBytes by all that lies on it
 * @param inodes files that it can hold; 0 where it sets no bound or does not say
 * @param inodesFree how many of them are left
 */
public record FileSystemUsage(
        long capacityBytes, long availableBytes, long usedBytes, long inodes, long inodesFree) {

    /** Java's own {@code FileStore} knows no inodes. */
    private static final class Statvfs {

        /** More than any libc's {@code struct statvfs} of 64-bit Linux takes. */
        private static final long SIZE = 256;

        /** Its numbers have eight bytes each; the first is the size of a block to read. */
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
                MemorySegment answer = arena.allocate(SIZE, Long.BYTES);
                if (call(arena.allocateFrom(path.toString()), answer) != 0) {
                    throw new IOException("the file system of " + path + " cannot be measured");
                }
                long block = number(answer, BLOCK_SIZE);
                return new FileSystemUsage(
                        block * number(answer, BLOCKS),
                        block * number(answer, AVAILABLE),
                        block * (number(answer, BLOCKS) - number(answer, FREE)),
                        number(answer, FILES),
                        number(answer, FILES_FREE));
            }
        }

        private static int call(MemorySegment path, MemorySegment answer) {
            try {
                return (int) STATVFS.invokeExact(path, answer);
            } catch (Throwable e) {
                throw new IllegalStateException("the C library cannot be called", e);
            }
        }

        private static long number(MemorySegment answer, int index) {
            return answer.getAtIndex(JAVA_LONG, index);
        }
    }

    /**
     * Asks the file system that a path lies on. The answer may take for ever where that is a server
     * that is away, and holds a processor's carrier thread as long: call it on a platform thread.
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
