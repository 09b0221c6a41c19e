package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tests the error message when the package mirror fails, and that the next attempt resumes. */
@Tag("integration")
class AptRepositoryFailureTest {

    private static final String LINE =
            "a container engine cannot be fetched from the package mirror \\(.+\\): retrying until"
                    + " the mirror responds";

    @TempDir private Path directory;

    private Path target;

    @BeforeEach
    void needApt() throws IOException {
        assumeThat(AptPackageFetcher.available()).as("needs apt").isTrue();
        target = Files.createDirectory(directory.resolve("target"));
    }

    @Test
    void nothingIsUnpackedWithoutANetwork() throws Exception {
        var mirror = new FakeAptRepository(directory);
        mirror.close();
        assertNotFetched(mirror);
    }

    @Test
    void anInterruptedDownloadResumesWhereItStopped() throws Exception {
        try (var mirror = new FakeAptRepository(directory)) {
            mirror.truncatesDownloads = true;
            assertNotFetched(mirror);

            mirror.truncatesDownloads = false;
            mirror.ranges.clear();
            unpack(mirror);
            assertThat(target.resolve("usr/bin/containerd")).isRegularFile();
            assertThat(mirror.ranges).isNotEmpty().doesNotContain("bytes=0-");
        }
    }

    private void assertNotFetched(FakeAptRepository mirror) {
        assertThatThrownBy(() -> unpack(mirror))
                .isInstanceOf(ContainerRuntimeException.class)
                .message()
                .matches(LINE);
        assertThat(target).isEmptyDirectory();
    }

    private void unpack(FakeAptRepository mirror) throws IOException {
        new AptPackageFetcher(directory.resolve("work"), step -> {}, mirror.settings(directory))
                .unpackInto(target, target);
    }
}
