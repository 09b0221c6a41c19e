package dev.kaptan.state.restore;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class AtomicDirectoryReplacerTest {

    private static final List<String> NAMES = List.of("state", "state-2");

    private @TempDir Path scratch;

    /** Creates two directories with old content and stages two with new content. */
    private AtomicDirectoryReplacer staged(Path parent) throws IOException {
        var directories =
                new AtomicDirectoryReplacer(
                        Files.createDirectories(parent), NAMES, FileSystemUtils::deleteRecursively);
        for (var name : NAMES) {
            Files.writeString(Files.createDirectories(parent.resolve(name)).resolve("file"), "old");
            Files.writeString(directories.stage(name).resolve("file"), "new");
        }
        return directories;
    }

    private static String content(Path directory) throws IOException {
        return Files.readString(directory.resolve("file"));
    }

    @Test
    void anUncommittedReplacementKeepsTheOldDirectories() throws Exception {
        var directories = staged(scratch);

        directories.finish();

        try (var left = Files.list(scratch)) {
            assertThat(left.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(NAMES);
        }
        assertThat(content(scratch.resolve("state"))).isEqualTo("old");
    }

    /** The parent of a member's directory belongs to the user. */
    @Test
    void otherFilesWithTheSameSuffixAreKept() throws Exception {
        var users = Files.writeString(scratch.resolve("photos.restoring"), "precious");

        staged(scratch).finish();

        assertThat(users).hasContent("precious");
    }

    @Test
    void aCrashAfterAnyStepEndsWithTheNewDirectoriesAndKeepsTheOld() throws Exception {
        int steps = committed(scratch.resolve("count")).remainingSteps().size();
        assertThat(steps).isGreaterThan(5);
        for (int done = 0; done <= steps; done++) {
            var parent = scratch.resolve("crash-" + done);
            var directories = committed(parent);
            for (var step : directories.remainingSteps().subList(0, done)) {
                step.run();
            }

            directories.finish();

            for (var name : NAMES) {
                assertThat(content(parent.resolve(name))).as("after " + done).isEqualTo("new");
                assertThat(content(parent.resolve(name + ".replaced"))).isEqualTo("old");
            }
            assertThat(directories.remainingSteps()).as("after " + done).isEmpty();
        }
    }

    @Test
    void aCrashAfterAnyStepMovesOnlyTheOldDirectory() throws Exception {
        var commit =
                List.of(
                        "state\tunfinished/old",
                        "unfinished\tkept",
                        "state",
                        "state-2",
                        "/discard");
        for (int done = 0, steps = 1; done <= steps; done++) {
            var parent = scratch.resolve("crash-" + done);
            var directories = staged(parent);
            Files.write(parent.resolve("restore-committed"), commit);
            var all = directories.remainingSteps();
            steps = all.size();
            for (var step : all.subList(0, done)) {
                step.run();
            }

            directories.finish();

            assertThat(parent.toFile().list())
                    .containsExactlyInAnyOrder("state", "state-2", "kept");
            assertThat(content(parent.resolve("state"))).as("after " + done).isEqualTo("new");
            assertThat(content(parent.resolve("kept/old"))).as("after " + done).isEqualTo("old");
        }
    }

    /** Creates the state left by a crash right after the commit. */
    private AtomicDirectoryReplacer committed(Path parent) throws IOException {
        var directories = staged(parent);
        Files.write(parent.resolve("restore-committed"), NAMES);
        return directories;
    }

    @Test
    void everyReplacedDirectoryIsKept() throws Exception {
        var directories = staged(scratch);
        directories.commit(NAMES);
        Files.writeString(directories.stage("state").resolve("file"), "newest");

        directories.commit(List.of("state"));

        assertThat(content(scratch.resolve("state"))).isEqualTo("newest");
        assertThat(content(scratch.resolve("state.replaced"))).isEqualTo("new");
        assertThat(content(scratch.resolve("state.replaced-1"))).isEqualTo("old");
    }

    @Test
    void createsADirectoryThatDidNotExist() throws Exception {
        var directories =
                new AtomicDirectoryReplacer(scratch, NAMES, FileSystemUtils::deleteRecursively);
        Files.writeString(directories.stage("state").resolve("file"), "new");

        directories.commit(List.of("state"));

        assertThat(content(scratch.resolve("state"))).isEqualTo("new");
        assertThat(scratch.resolve("state.replaced")).doesNotExist();
    }

    @Test
    void aDiscardingCommitKeepsTheDirectoryReplacedBefore() throws Exception {
        var directories = staged(scratch);
        directories.commit(NAMES);
        Files.writeString(directories.stage("state").resolve("file"), "newest");

        directories.commitAndDiscard(List.of(), List.of("state"));

        assertThat(content(scratch.resolve("state"))).isEqualTo("newest");
        assertThat(content(scratch.resolve("state.replaced"))).isEqualTo("old");
    }

    @Test
    void aLeftoverThatCannotBeRemovedDoesNotFailTheRecovery() throws Exception {
        staged(scratch);

        new AtomicDirectoryReplacer(
                        scratch,
                        NAMES,
                        _ -> {
                            throw new IOException("busy");
                        })
                .finish();

        assertThat(content(scratch.resolve("state"))).isEqualTo("old");
    }
}
