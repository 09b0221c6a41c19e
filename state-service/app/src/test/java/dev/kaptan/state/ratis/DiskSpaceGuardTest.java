package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class DiskSpaceGuardTest {

    private static final long MEGABYTE = 1 << 20;
    private static final long SEGMENT = 8 * MEGABYTE;

    @TempDir private Path directory;
    private DiskSpaceGuard space;

    /** The disk space not used by other processes, including the reserve file. */
    private long left = 100 * MEGABYTE;

    @BeforeEach
    void begin() throws IOException {
        space = new DiskSpaceGuard(directory, SEGMENT, this::usable);
        space.initialize();
    }

    @Test
    void holdsAReserveWhileThereIsFreeSpace() {
        assertThat(reserve()).hasSize(SEGMENT + MEGABYTE);
        space.requireSpace();
    }

    @Test
    void releasesTheReserveAndRejectsWritesBeforeTheDiskIsFull() {
        left = SEGMENT + 2 * MEGABYTE;
        assertRejected();
        assertThat(reserve()).as("room for what is under way").doesNotExist();
        assertRejected();
    }

    @Test
    void acceptsWritesAgainOnceTheReserveAlsoFits() {
        left = SEGMENT;
        assertRejected();
        left = SEGMENT + 6 * MEGABYTE;
        assertRejected();
        left = 3 * SEGMENT;
        space.requireSpace();
        assertThat(reserve()).hasSize(SEGMENT + MEGABYTE);
    }

    @Test
    void startsOnAFullDiskUsingTheReservedSpace() throws IOException {
        left = SEGMENT + MEGABYTE;
        space = new DiskSpaceGuard(directory, SEGMENT, this::usable);
        space.initialize();
        assertThat(reserve()).doesNotExist();
        assertRejected();
    }

    @Test
    void keepsFreeSpaceAfterASnapshot() throws IOException {
        left = 4 * SEGMENT;
        assertThat(space.fitsSnapshot(MEGABYTE)).isTrue();
        assertThat(space.fitsSnapshot(3 * SEGMENT)).isFalse();
    }

    private void assertRejected() {
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(space::requireSpace)
                .returns(ReplicatedLogException.Reason.NO_SPACE, ReplicatedLogException::reason);
    }

    private Path reserve() {
        return directory.resolve("reserve");
    }

    private long usable(Path folder) throws IOException {
        return left - (Files.exists(reserve()) ? Files.size(reserve()) : 0);
    }
}
