package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/** A 24 MB file system that tests can fill up. The test is skipped if mounting is not permitted. */
record SmallDisk(Path path) implements AutoCloseable {

    private static final int MAX_PAGES = 10_000;
    private static final int REMAINING_BYTES = 256 << 10;

    static SmallDisk mount(Path path) throws IOException, InterruptedException {
        boolean mounted =
                run("mount", "-t", "tmpfs", "-o", "size=24m", "kaptan-test", path.toString());
        assumeTrue(mounted, "file systems cannot be mounted here");
        return new SmallDisk(path);
    }

    /** Fills all remaining space. */
    Path fill() throws IOException {
        return fill("hog");
    }

    Path fill(String name) throws IOException {
        var hog = path.resolve(name);
        try (OutputStream out = Files.newOutputStream(hog)) {
            for (int pages = 0; pages < MAX_PAGES; pages++) {
                out.write(new byte[4096]);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
        return hog;
    }

    /** Leaves space for small files, but not for a log file. */
    Path fillAlmost() throws IOException {
        var hog = fill();
        try (var file = FileChannel.open(hog, StandardOpenOption.WRITE)) {
            file.truncate(Math.max(0, file.size() - REMAINING_BYTES));
        }
        return hog;
    }

    /**
     * Unmounts lazily, because Ratis keeps a log file that it failed to start open until garbage
     * collection.
     */
    @Override
    public void close() throws IOException, InterruptedException {
        assertThat(run("umount", "-l", path.toString())).as("unmounted %s", path).isTrue();
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getInputStream().readAllBytes();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException noSuchCommand) {
            return false;
        }
    }
}
