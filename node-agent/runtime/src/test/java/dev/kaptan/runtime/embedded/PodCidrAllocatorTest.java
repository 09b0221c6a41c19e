package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.FileTrees;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

class PodCidrAllocatorTest {

    @TempDir Path directory;

    /** A power failure may leave the file empty. */
    @Test
    void isChosenAgainIfItsFileIsEmpty() throws Exception {
        var files = engine("a");
        Files.createDirectories(files.directory());
        Files.createFile(files.podRange());
        var range = ranges().of(files);
        assertThat(range.prefix()).isEqualTo(16);
        assertThat(ranges().of(files)).isEqualTo(range);
    }

    /** After a reboot, an engine has neither a process nor a route. */
    @Test
    void avoidsTheRangeOfAStoppedEngine() throws Exception {
        var first = ranges().of(engine("a"));
        assertThat(ranges().of(engine("b"))).isNotEqualTo(first);
        assertThat(ranges().of(engine("a"))).isEqualTo(first);
    }

    @Test
    void isFreeAgainWhenItsEngineIsRemovedOrItsDirectoryDeleted() throws Exception {
        var first = ranges().of(engine("a"));
        ranges().release(engine("a"));
        assertThat(directory.resolve("claims")).doesNotExist();
        assertThat(ranges().of(engine("b"))).isEqualTo(first);
        FileTrees.delete(engine("b").directory());
        assertThat(ranges().of(engine("c"))).isEqualTo(first);
    }

    /** On a full disk, the claim may succeed while writing the range's file fails. */
    @Test
    void isFreeAgainIfItsFileIsLost() throws Exception {
        ranges().of(engine("a"));
        Files.writeString(engine("a").podRange(), "");
        ranges().release(engine("a"));
        assertThat(directory.resolve("claims")).doesNotExist();
    }

    private PodCidrAllocator ranges() {
        return new PodCidrAllocator(new CidrClaims(directory.resolve("claims/ranges")));
    }

    private EngineDirectoryLayout engine(String name) {
        return new EngineDirectoryLayout(directory.resolve(name));
    }
}
