package dev.kaptan.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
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
        private static final int SIZE = 256;

        /** Indexes of the eight-byte fields of {@code struct statvfs}. */
        private static final int BLOCK_SIZE = 1;

        private static final int BLOCKS = 2;
        private static final int FREE = 3;
        private static final int AVAILABLE = 4;
        private static final int FILES = 5;
        private static final int FILES_FREE = 6;

        static FileSystemUsage of(Path path) throws IOException {
            var result = ByteBuffer.allocate(SIZE).order(ByteOrder.nativeOrder());
            if (CFunction.STATVFS.call(path.toString(), result.array()) != 0) {
                throw new IOException("the file system of " + path + " cannot be measured");
            }
            var fields = result.asLongBuffer();
            long block = fields.get(BLOCK_SIZE);
            return new FileSystemUsage(
                    block * fields.get(BLOCKS),
                    block * fields.get(AVAILABLE),
                    block * (fields.get(BLOCKS) - fields.get(FREE)),
                    fields.get(FILES),
                    fields.get(FILES_FREE));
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
