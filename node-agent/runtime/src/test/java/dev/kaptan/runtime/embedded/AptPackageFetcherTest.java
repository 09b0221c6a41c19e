package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.service.Program;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

@Tag("integration")
class AptPackageFetcherTest {

    @Test
    void readsFileNamesFromPrintedUris() {
        var printed =
                List.of(
                        "Need to get 3 MB of archives.",
                        "'http://deb.debian.org/pool/r/runc_1.1.5%2bds1_amd64.deb'"
                                + " runc_1.1.5+ds1_amd64.deb 2709960 MD5Sum:55",
                        "'http://h/c.deb' containerd_1%3a2_amd64.deb 7 SHA256:00");
        assertThat(AptPackageFetcher.files(printed))
                .containsExactly("runc_1.1.5+ds1_amd64.deb", "containerd_1%3a2_amd64.deb");
    }

    /** An interrupted download resumes months later, when the mirror has another release. */
    @Test
    @Tag("nightly")
    void ignoresPackagesOfAnOlderRelease(@TempDir Path directory) throws Exception {
        assumeThat(TestEngine.canRun() && AptPackageFetcher.available())
                .as("needs root and apt")
                .isTrue();
        var archives = Files.createDirectories(directory.resolve("work/archives"));
        pack(directory.resolve("old"), archives.resolve("containerd_0.1_all.deb"));
        var target = Files.createDirectory(directory.resolve("target"));
        new AptPackageFetcher(directory.resolve("work"), step -> {}).unpackInto(target, target);
        assertThat(target.resolve("usr/bin/containerd")).isExecutable();
        assertThat(target.resolve("usr/bin/of-an-old-release")).doesNotExist();
    }

    private static void pack(Path tree, Path archive) throws Exception {
        var control = Files.createDirectories(tree.resolve("DEBIAN")).resolve("control");
        Files.writeString(
                control,
                """
                Package: containerd
                Version: 0.1
                Architecture: all
                Maintainer: nobody <nobody@example.com>
                Description: an old release
                """);
        var programs = Files.createDirectories(tree.resolve("usr/bin"));
        Files.writeString(programs.resolve("of-an-old-release"), "");
        var packed = Program.of("dpkg-deb", "--build", tree.toString(), archive.toString()).run();
        assertThat(packed.succeeded()).as(packed.reason()).isTrue();
    }
}
