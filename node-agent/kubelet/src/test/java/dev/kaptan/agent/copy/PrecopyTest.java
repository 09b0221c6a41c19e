package dev.kaptan.agent.copy;

import static dev.kaptan.agent.copy.DirectoryCopierTest.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

@EnabledOnOs(OS.LINUX)
class PrecopyTest {

    /** Prints everything that a copy keeps. */
    private static final String DESCRIBE =
            """
            python3 -c 'import os, stat
            first = {}
            for path in sorted(os.path.join(d, n) for d, ds, fs in os.walk(".") for n in ds + fs) + ["."]:
                s = os.lstat(path)
                more = os.readlink(path) if stat.S_ISLNK(s.st_mode) else (s.st_nlink, first.setdefault(s.st_ino, path),
                    s.st_mtime_ns, sorted((a, os.getxattr(path, a)) for a in os.listxattr(path)),
                    stat.S_ISREG(s.st_mode) and open(path, "rb").read())
                print(ascii(path), oct(s.st_mode), s.st_uid, more)'
            """;

    /** Those that write keep the size and the modification time. */
    private static final List<String> CHANGES =
            List.of(
                    "mkdir $1",
                    "echo $3 >$1",
                    "test -f $1 && touch -r $1 ../time && echo $3 1<>$1 && touch -r ../time $1",
                    "mv -T $1 $2",
                    "ln -T $1 $2",
                    "ln -sT $3 $1",
                    "rm -r $1",
                    "chmod 7$(($3 % 8))0 $1",
                    "setfattr $1 $3");

    @TempDir Path directory;
    private Path source;
    private Path target;
    private final AtomicInteger steps = new AtomicInteger();
    private DirectoryCopier copier;

    @BeforeEach
    void setUp() throws IOException {
        assumeThat(Precopy.isSupported(directory)).isTrue();
        source = Files.createDirectory(directory.resolve("source"));
        target = directory.resolve("target");
        copier = new DirectoryCopier(target, steps::incrementAndGet);
    }

    /** Takes the files that exist for old enough, and waits for the next tick of their clock. */
    private void precopy(long maxBytes) throws Exception {
        shell(directory, "touch then now; until [ now -nt then ]; do touch now; done");
        var now = Instant.now().plus(Precopy.MIN_AGE);
        new Precopy(InstantSource.fixed(now), maxBytes)
                .run(precopy -> copier.precopy(source, precopy));
    }

    /** Returns how many directories and copied files the paused phase has had. */
    private int completeAndCompare() throws Exception {
        steps.set(0);
        copier.capture(source);
        int paused = steps.get();
        var expected = shell(source, DESCRIBE);
        shell(directory, "chmod -R u+w source; rm -r source");
        copier.finish();
        assertThat(shell(target, DESCRIBE)).isEqualTo(expected);
        return paused;
    }

    @Test
    void unchangedFilesAreNotCopiedAgainWhereverTheirDirectoryMoves() throws Exception {
        shell(
                source,
                """
                mkdir a b gone; for i in $(seq 300); do echo $i >a/$i; echo $i >b/$i; : >gone/$i; done
                ln a/1 b/other-name; ln -s nowhere a/symlink; chmod 500 b
                """);
        precopy(Long.MAX_VALUE);

        shell(source, "rm -r gone a/2; mv a c; mv b a; echo new >c/3");

        assertThat(completeAndCompare()).as("three directories and c/3").isEqualTo(4);
    }

    @Test
    void seesAWriteThroughAMappingWhosePageWasDirty() throws Exception {
        var file = Files.writeString(source.resolve("mapped"), "0");
        try (var channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, 1).put(0, (byte) '1');
            precopy(Long.MAX_VALUE);

            mapping.put(0, (byte) '2');

            completeAndCompare();
            assertThat(target.resolve("mapped")).hasContent("2");
        }
    }

    /** Its next change might get the same timestamp. */
    @Test
    void leavesAFileThatHasJustChangedToThePause() throws Exception {
        var before = InstantSource.fixed(Instant.now().plusSeconds(1));
        shell(source, "echo x >file");

        new Precopy(before, Long.MAX_VALUE).run(precopy -> copier.precopy(source, precopy));

        assertThat(completeAndCompare()).as("the root and the file").isEqualTo(2);
    }

    @Test
    void leavesWhatItCannotRememberToThePause() throws Exception {
        shell(source, "for i in $(seq 50); do mkdir d$i; echo $i >d$i/file; done");

        precopy(10L * DetachedTree.BYTES_PER_PART);

        assertThat(completeAndCompare()).isStrictlyBetween(51 + 40, 51 + 50);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theCopyIsTheSourceAtItsCaptureAfterRandomChanges(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        shell(source, "mkdir -p a/a a/b b/a b/b c");
        for (int round = 0; round < 3; round++) {
            change(random, 120);
            precopy(Long.MAX_VALUE);
        }
        change(random, 40);

        completeAndCompare();
    }

    private void change(SplittableRandom random, int count) throws Exception {
        var script =
                new StringBuilder(
                        """
                        setfattr() { echo "$1 $2" >>../attributes; }; : >../attributes
                        """);
        for (int i = 0; i < count; i++) {
            script.append(
                    "set -- %s %s %d; { %s; } 2>/dev/null || true\n"
                            .formatted(
                                    path(random),
                                    path(random),
                                    random.nextInt(100, 1000),
                                    CHANGES.get(random.nextInt(CHANGES.size()))));
        }
        shell(
                source,
                script
                        + """
                        python3 -c 'import os
                        for path, value in map(str.split, open("../attributes")):
                            if os.path.exists(path): os.setxattr(path, "user.a", value.encode() * 100)'
                        """);
    }

    /** Most are deep, so that few changes remove much. */
    private static String path(SplittableRandom random) {
        var path = new StringBuilder("" + "abc".charAt(random.nextInt(3)));
        for (int more = random.nextInt(20) == 0 ? 0 : random.nextInt(1, 3); more > 0; more--) {
            path.append('/').append("abcde".charAt(random.nextInt(more == 1 ? 5 : 2)));
        }
        return path.toString();
    }
}
