package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * An ext4 file system in a file, mounted through a loop device (loop(4)). It can be filled or
 * slowed down without affecting other processes.
 *
 * <p>The file is kept after a failed run for inspection.
 *
 * <p>A slow disk is simulated by repeated freezing (ioctl_fs(2), FIFREEZE): writes and syncs wait
 * in the kernel until it is thawed.
 */
final class LoopbackDisk implements AutoCloseable {

    /** The size of the sparse file. */
    private static final String SIZE = "512M";

    private static final int FROZEN_MILLIS = 200;
    private static final int THAWED_MILLIS = 40;
    private static final int PAGE = 4096;

    /** The free space that fallocate does not claim, because ext4 needs it for metadata. */
    private static final long MARGIN = 1 << 20;

    private final Path image;
    private final Path directory;
    private final Path filler;
    private final Path remainderFiller;
    private @Nullable Thread throttleThread;
    private volatile boolean slow;

    /** Creates the file system in the image file and mounts it at the directory. */
    LoopbackDisk(Path image, Path directory) throws IOException, InterruptedException {
        this.image = image;
        this.directory = directory;
        this.filler = directory.resolve("hog");
        this.remainderFiller = directory.resolve("hog-rest");
        Files.createDirectories(directory);
        ExternalCommand.run("truncate", "--size=" + SIZE, image.toString());
        ExternalCommand.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        ExternalCommand.run("mount", "-o", "loop", image.toString(), directory.toString());
    }

    /** Returns why this host cannot mount such disks, or null if it can. */
    static @Nullable String unavailableReason() throws IOException, InterruptedException {
        var scratch = Files.createTempDirectory("store-robustness-disk");
        try (var disk = new LoopbackDisk(scratch.resolve("image"), scratch.resolve("mounted"))) {
            disk.freeze();
            disk.thaw();
            return null;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        } finally {
            Files.deleteIfExists(scratch.resolve("mounted"));
            Files.deleteIfExists(scratch.resolve("image"));
            Files.delete(scratch);
        }
    }

    /** Fills the disk completely. */
    void fill() throws IOException, InterruptedException {
        long free = Files.getFileStore(directory).getUsableSpace() - MARGIN;
        if (free > 0) {
            ExternalCommand.run("fallocate", "--length=" + free, filler.toString());
        }
        try (OutputStream out = Files.newOutputStream(remainderFiller)) {
            while (true) {
                out.write(new byte[PAGE]);
            }
        } catch (IOException full) {
            // Expected: the disk is full now.
        }
    }

    void slowDown() {
        slow = true;
        var thread = new Thread(this::throttle, "slow disk");
        thread.start();
        throttleThread = thread;
    }

    void heal() throws IOException, InterruptedException {
        slow = false;
        var thread = throttleThread;
        if (thread != null) {
            thread.join();
            throttleThread = null;
        }
        Files.deleteIfExists(remainderFiller);
        Files.deleteIfExists(filler);
    }

    /**
     * Freezes and thaws the disk repeatedly. Leaves it thawed, because processes blocked on a
     * frozen disk cannot be killed.
     */
    private void throttle() {
        try {
            while (slow) {
                freeze();
                TimeUnit.MILLISECONDS.sleep(FROZEN_MILLIS);
                thaw();
                TimeUnit.MILLISECONDS.sleep(THAWED_MILLIS);
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(directory + " may be frozen", e);
        }
    }

    private void freeze() throws IOException, InterruptedException {
        ExternalCommand.run("fsfreeze", "--freeze", directory.toString());
    }

    private void thaw() throws IOException, InterruptedException {
        ExternalCommand.run("fsfreeze", "--unfreeze", directory.toString());
    }

    @Override
    public void close() throws IOException {
        try {
            heal();
            ExternalCommand.run("umount", directory.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(directory + " is still mounted", e);
        }
    }
}
