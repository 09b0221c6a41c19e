package dev.kaptan.standalone.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

class RangeChoiceLockTest {

    @TempDir private Path directory;

    @Test
    void theFileIsLockedOnlyDuringAChoice() throws IOException {
        var lock = new RangeChoiceLock(directory.resolve("lock"));

        try (var other =
                lock.call(() -> {
                    var channel = FileChannel.open(lock.file(), StandardOpenOption.WRITE);
                    assertThatThrownBy(channel::tryLock)
                            .isInstanceOf(OverlappingFileLockException.class);
                    return channel;
                })) {
            assertThat(other.tryLock()).isNotNull();
        }
    }

    @Test
    void aUserWhoCannotCreateItChoosesWithoutIt() throws IOException {
        assertThat(new RangeChoiceLock(directory.resolve("missing/lock")).call(() -> "chosen"))
                .isEqualTo("chosen");
    }
}
